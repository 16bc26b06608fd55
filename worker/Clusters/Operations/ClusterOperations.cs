using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Clusters.Operations;

/// <summary>
/// Keeps the records of a cluster in step with its live state. Every write is conditional, and throws a conflict if a
/// person or another worker has written first. Thread-safe. See decision 0079.
/// </summary>
internal sealed class ClusterOperations(IKubernetesApi kubernetes, OperationStore store, TimeProvider time)
{
    /// <summary>Returns whether <see cref="UpdateAsync"/> has work to do.</summary>
    public bool NeedUpdate(KubeObject live, ObservedState observed) =>
        PlanDue(live, observed).Count > 0
        || AnnotatedRequest.In(live).Any(request => request.FindCompleted(observed) is not null);

    /// <summary>Updates the records of all types, and then removes the annotations that have their results.</summary>
    /// <param name="observed">Has the records from before the cluster was read, so that no ended request seems new.</param>
    /// <returns>Whether the cluster must be observed again.</returns>
    public async Task<bool> UpdateAsync(KubeObject live, ObservedState observed, CancellationToken cancellationToken)
    {
        var updates = PlanDue(live, observed);
        foreach (var update in updates)
            await Track(update.Record).ApplyAsync(update, cancellationToken);
        return updates.Count > 0 || await RemoveAnnotationAsync(live, observed, cancellationToken);
    }

    /// <summary>Creates the record of an automatic action.</summary>
    /// <param name="observed">The observation from which the advice follows.</param>
    /// <returns>Null if an unfinished record has the same target.</returns>
    public async Task<KafkaOperation?> RequestAsync(
        Advice advice,
        AutomationFeature feature,
        KubeObject live,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        if (advice.Open(feature, store.Now, live, observed) is not { } update)
            return null;
        await Track(update.Record).ApplyAsync(update, cancellationToken);
        return update.Record;
    }

    /// <summary>Returns the operations of a type that a step may advance, in the order in which they run.</summary>
    public List<TrackedOperation> Find(ClusterRun run, OperationType type) =>
        type.PendingIn(run.Live, run.Observed).ConvertAll(Track);

    public TrackedOperation Track(KafkaOperation record) => new(store, record);

    /// <summary>Marks a finalization as running. Call it before its first write.</summary>
    /// <returns>The wait if it has no record; otherwise null.</returns>
    public async Task<ClusterStepResult.Wait?> StartFinalizationAsync(
        ClusterRun run,
        string target,
        CancellationToken cancellationToken
    )
    {
        var operation = Find(run, FinalizationOperation.Instance).Find(one => one.Record.Spec.Target == target);
        if (operation is null)
            return new ClusterStepResult.Wait(
                $"a KafkaOperation that records the request ({run.RecordFailure ?? "it was not created yet"}); "
                    + "check the roles and the quota for that kind"
            );
        await operation.StartAsync(cancellationToken);
        return null;
    }

    /// <summary>
    /// Ends an operation that has had no effect yet, if it was canceled or withdrawn. It reads the cluster again,
    /// because a withdrawal does not change the record.
    /// </summary>
    /// <returns>Whether the operation has ended.</returns>
    public async Task<bool> TryStopAsync(
        ClusterRun run,
        TrackedOperation operation,
        CancellationToken cancellationToken
    )
    {
        var live = await kubernetes.GetAsync(run.Resource.Key, cancellationToken);
        var unstarted = operation.Record with { Status = new KafkaOperationStatus() };
        if (RecordPlanning.Review(unstarted, live, run.Observed)?.Result is not { } result)
            return false;
        await operation.FinishAsync(result.Phase, result.Message, cancellationToken);
        return true;
    }

    /// <summary>The new records come last, because a quota rejects only those.</summary>
    private List<RecordUpdate> PlanDue(KubeObject live, ObservedState observed) =>
        [
            .. from type in ResourceKinds.Get(KafkaCluster.KindName).Operations
            from update in RecordPlanning.Plan(type, live, observed)
            where update.IsDueAt(store.Now)
            orderby update.Record.Live is null
            select update,
        ];

    /// <summary>A restore without the records would run the request of such an annotation again.</summary>
    /// <returns>Whether the cluster must be observed again.</returns>
    private async Task<bool> RemoveAnnotationAsync(
        KubeObject live,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var request = AnnotatedRequest.In(live).FirstOrDefault(one => one.FindCompleted(observed) is not null);
        if (request?.FindCompleted(observed) is not { } record)
            return false;

        // Times have whole seconds, so a value that is set again in the second of its result would look like the first.
        var removal = Preconditions.Require(live.ToAnnotationPatch(request.Name, value: null), live);
        if (record.Status.Since == store.Now)
            await Task.Delay(TimeSpan.FromMilliseconds(1000 - time.GetUtcNow().Millisecond), time, cancellationToken);
        else
            await kubernetes.ApplyAsync(removal, ApplyOptions.WorkerPatch, cancellationToken);
        return true;
    }
}

using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Worker.Topics;

/// <summary>Reconciles a KafkaTopic. It applies the resource and then creates or alters the topic in Kafka.</summary>
internal sealed class TopicController(
    ResourceApplier resources,
    CachedReader cache,
    StatusWriter status,
    TenantPartitionGuard partitionLimit,
    StorageBudgetGuard budgets,
    TopicReader reader,
    PolicyGuard policies,
    TopicLossGuard losses,
    TopicWriter writer,
    TopicDeleter deleter
) : ServerObjectController(KafkaTopic.KindName, resources, cache, status)
{
    public override ResourceKey ParentOf(DesiredResource desired) => ((KafkaTopic)desired.Value).ClusterKey;

    public override async Task<StepResult> ApplyAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        await ProbeAwaitedServersAsync(run, cancellationToken);
        if (await partitionLimit.CheckAsync(run, cancellationToken) is { } overLimit)
            return overLimit;
        if (await budgets.CheckAsync(run, cancellationToken) is { } overBudget)
            return overBudget;

        // A topic in any cluster can have more partitions than its manifest.
        var earlier = await TryObserveFirstAsync(run, cancellationToken);
        if (earlier is not null && await Resources.CheckAsync(run, earlier, cancellationToken) is { } blocked)
        {
            if (FindUnfinished(run, blocked) is { } unfinished)
                await SettleAsync(run, earlier, unfinished, cancellationToken);
            return blocked;
        }

        // The topic's description is reused, so that a change needs no further request to Kafka.
        return await ApplyAndReconcileAsync(
            run,
            () => reader.ObserveAsync(run, earlier, cancellationToken),
            cancellationToken
        );
    }

    protected override async Task<StepResult> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        if (await policies.CheckAgainstServerAsync(run, observed, cancellationToken) is { } violation)
            return violation;

        var topic = (KafkaTopic)run.Desired.Value;
        var policy = ServerPolicy.Of(topic.ClusterKey, observed);
        var change = run.Plan(observed);
        ImmutableArray<Effect> effects = [.. change?.Effects.OfType<TopicEffect>() ?? []];
        if ((change?.Blocked ?? writer.FindIgnoredWrites(run, effects)) is { } blocked)
        {
            // A partition count in the status marks the topic as adopted.
            var isOwned = !policy.HasOtherOwners || run.Resource.Live?.Status.Partitions is not null;
            var stalled = new Health.Stalled(blocked.Code, blocked.Explanation);
            await WriteStatusAsync(run, isOwned ? ViewOf(topic, observed) : null, stalled, cancellationToken);
            return new Outcome.Failed(blocked);
        }

        if (policy.IsReadOnly)
        {
            var found = ViewOf(topic, observed);
            await WriteStatusAsync(run, found, TopicStatus.HealthWhileObserved(topic, found), cancellationToken);
            return run.Complete(observed);
        }

        if (await losses.CheckAsync(run, effects, observed, cancellationToken) is var (unapproved, reason))
        {
            // Omit the view, so that the status does not mark the topic as adopted.
            var health = new Health.Stalled(reason, unapproved.Explanation);
            await WriteStatusAsync(run, view: null, health, cancellationToken);
            return new Outcome.Failed(unapproved);
        }

        if (
            change?.Effects.OfType<AdoptRecreatedTopic>().SingleOrDefault() is { } adoption
            && !run.Written<TopicEffect.CreateTopic>().Any()
        )
            run.RecordOnce(adoption);
        if (await writer.WriteAsync(run, effects, observed, cancellationToken) is { } unfinished)
            return unfinished;

        // The status shows only the size of the topic, and only after a broker has reported it. The reconciler takes a
        // topic that has a size in its status and is missing in Kafka for a deleted one.
        var isResized = effects.Any(effect => effect is TopicEffect.CreateTopic or TopicEffect.AddPartitions);
        var view = ViewOf(topic, isResized ? await ObserveAsync(run, cancellationToken) : observed);
        if (view is null || view.Partitions.Length < topic.Spec.Partitions)
            return TopicWriter.WaitForReport;
        var factor = policy.AllowsReplicaMoves
            ? await reader.ConfirmFactorAsync(run, observed, view, cancellationToken)
            : null;
        var spec = run.Desired.IsUnmanaged ? run.Desired.Applied.ToNode()["spec"]?.ToJsonString() : null;
        await Status.WriteAsync(
            run.Resource,
            live => TopicStatus.UpToDate(live, view, factor, Status.Now) with { ConfirmedSpec = spec },
            cancellationToken
        );
        return run.Complete(observed);
    }

    public override Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken) =>
        deleter.DeleteAsync(run, cancellationToken);

    public override object StatusOf(KubeObject live, Health health, DateTimeOffset now) =>
        TopicStatus.Of(live, view: null, health, now);

    protected override Task<ObservedState> ObserveAsync(ChangeRun run, CancellationToken cancellationToken) =>
        reader.ObserveAsync(run, earlier: null, cancellationToken);

    /// <summary>Reports the end of an unfinished change that a blocked one has superseded.</summary>
    /// <param name="unfinished">The health unless Kafka is known to have the last accepted manifest.</param>
    private Task SettleAsync(
        ChangeRun run,
        ObservedState observed,
        Health unfinished,
        CancellationToken cancellationToken
    )
    {
        // A change of the replication factor can leave a throttle, which only its own steps find.
        if (
            UnmanagedResources.DesiredOf(run.Resource.Live!) is { Value: KafkaTopic topic } accepted
            && observed.Topics.GetValueOrDefault(topic.ClusterKey)?.GetValueOrDefault(topic.TopicName) is { } view
            && view.ReplicationFactor == run.Resource.Live!.Status.Number("replicationFactor")
            && !ServerPolicy.Of(topic.ClusterKey, observed).IsReadOnly
            && Planner.PlanOne(accepted, run.Request.Cause.ActiveCommit, observed) is var rest
            && rest?.Blocked is null
            && rest?.Effects.Any(effect => effect is TopicEffect or AdoptRecreatedTopic) != true
        )
            return Status.WriteAsync(
                run.Resource,
                live => TopicStatus.UpToDate(live, view, factor: null, Status.Now),
                cancellationToken
            );
        return ReportAsync(run, unfinished, cancellationToken);
    }

    private Task WriteStatusAsync(Run run, TopicView? view, Health health, CancellationToken cancellationToken) =>
        Status.WriteAsync(run.Resource, live => TopicStatus.Of(live, view, health, Status.Now), cancellationToken);

    private static TopicView? ViewOf(KafkaTopic topic, ObservedState observed) =>
        observed.Topics[topic.ClusterKey].GetValueOrDefault(topic.TopicName);
}

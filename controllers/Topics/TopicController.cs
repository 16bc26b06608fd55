using System.Collections.Immutable;
using GitOpsKafka.Controllers.Backups;
using GitOpsKafka.Controllers.ExternalClusters;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Topics;

/// <summary>Reconciles a KafkaTopic. It applies the resource and then creates or alters the topic in Kafka.</summary>
internal sealed class TopicController(
    ResourceApplier resources,
    CachedReader cache,
    DependentDeleter deleter,
    FinalCheckpoints checkpoints,
    IKafkaAdminProvider kafka,
    TopicWriter topics,
    TopicReplicator replicator,
    TenantPartitionGuard partitionLimit,
    ExternalTopicReconciler external,
    StatusWriter status
) : DependentController(resources, cache)
{
    public override string Kind => KafkaTopic.KindName;

    public override ResourceKey ParentOf(DesiredResource desired) => ((KafkaTopic)desired.Value).ClusterKey;

    public override Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken) =>
        ResourceKinds.ParentOf(run.Live).IsExternalCluster() && !KeptObjects.IsKept(run.Change)
            ? external.DeleteAsync(run, () => DeleteFromKafkaAsync(run, cancellationToken), cancellationToken)
            : DeleteFromKafkaAsync(run, cancellationToken);

    public override Task ReportAsync(Run run, Health health, CancellationToken cancellationToken) =>
        WriteStatusAsync(run, view: null, health, cancellationToken);

    public override object? StatusWithoutParent(KubeObject live, ObservedState observed, DateTimeOffset now) =>
        TopicStatus.WithoutCluster(live, observed, now);

    protected override Task<StepResult?> CheckAsync(ChangeRun run, CancellationToken cancellationToken) =>
        partitionLimit.CheckAsync(run, cancellationToken);

    protected override async Task<ObservedState> ObserveAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var topic = (KafkaTopic)run.Desired.Value;
        if (topic.ClusterKey.IsExternalCluster())
            return await external.ObserveAsync(run, cancellationToken);

        var views = await kafka.For(topic.ClusterKey).DescribeTopicsAsync([topic.TopicName], cancellationToken);
        return run.Resource.ToObservedState().WithView(topic.ClusterKey, views);
    }

    protected override async Task<StepResult> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var topic = (KafkaTopic)run.Desired.Value;
        if (topic.ClusterKey.IsExternalCluster())
            return await external.ReconcileAsync(run, observed, cancellationToken);

        var change = run.Plan(observed);
        if (change?.Blocked is { } blocked)
        {
            var stalled = new Health.Stalled(blocked.Code, blocked.Explanation);
            await WriteStatusAsync(run, ViewOf(topic, observed), stalled, cancellationToken);
            return new StepResult.Failed(blocked);
        }

        var effects = change?.Effects ?? [];
        var resizes = effects.Where(effect => effect is TopicEffect.CreateTopic or TopicEffect.AddPartitions).ToList();
        // A lagging broker described the topic. Kafka would reject a repeated request.
        if (resizes.Exists(resize => run.CompletedSteps.Contains(resize.Describe())))
            return TopicWriter.WaitForReport;
        if (await AlterInKafkaAsync(run, effects, observed, cancellationToken) is { } unfinished)
            return unfinished;
        // The status shows only the size of the topic, and only after a broker has reported it. The reconciler takes a
        // topic that has a size in its status and is missing in Kafka for a deleted one.
        var view = ViewOf(topic, resizes.Count > 0 ? await ObserveAsync(run, cancellationToken) : observed);
        if (view is null || view.Partitions.Length < topic.Spec.Partitions)
            return TopicWriter.WaitForReport;
        var factor = await replicator.ConfirmFactorAsync(run, observed, view, cancellationToken);
        await status.WriteAsync(
            run.Resource,
            live => TopicStatus.UpToDate(live, view, factor, status.Now),
            cancellationToken
        );
        return run.Complete(observed);
    }

    private async Task<StepResult> DeleteFromKafkaAsync(DeleteRun run, CancellationToken cancellationToken) =>
        await checkpoints.AwaitForTopicAsync(run, cancellationToken)
        ?? await deleter.DeleteFromParentAsync(
            run,
            (cluster, effect) => topics.WriteAsync(cluster, effect, cancellationToken),
            cancellationToken
        );

    /// <returns>Null if the topic is up to date; otherwise the result of the step.</returns>
    private async Task<StepResult?> AlterInKafkaAsync(
        ChangeRun run,
        ImmutableArray<Effect> planned,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var cluster = ParentOf(run.Desired);
        // Wait until the KafkaCluster exists, even if the brokers already respond. Otherwise a later delete would
        // assume that the cluster is gone and orphan the topic.
        var isNew = planned.Any(effect => effect is TopicEffect.CreateTopic);
        if (isNew && !await Cache.WasCreatedAsync(cluster, cancellationToken))
            return new StepResult.Requeue(
                "ClusterNotFound",
                $"{cluster} does not exist yet; its topics are created after it"
            );
        var (due, offline) = SelectDueEffects(planned, observed.Topics[cluster]);
        var effects = due.ToLookup(effect => effect is TopicEffect.AddPartitions);
        await WriteAsync(run, cluster, effects[false], cancellationToken);
        var mustWaitForMoves = effects[true].Any();
        if (await replicator.AdvanceAsync(run, observed, mustWaitForMoves, cancellationToken) is { } moving)
            return moving;
        await WriteAsync(run, cluster, effects[true], cancellationToken);
        if (offline is null)
            return null;
        return new StepResult.Requeue(
            "ReplicasBehind",
            $"waiting for a replica of {offline} to be in sync before {MoveThrottle.MinInSyncReplicas} changes"
        );
    }

    /// <summary>
    /// Returns the effects to apply now. A change of <c>min.insync.replicas</c> is deferred while a partition has no
    /// in-sync replica, because Kafka would clear its eligible leader replicas (<see cref="MoveThrottle"/>).
    /// </summary>
    /// <returns>
    /// The effects, and the partition that the deferred change waits for; null if nothing is deferred.
    /// </returns>
    private static (ImmutableArray<Effect> Effects, PartitionId? Offline) SelectDueEffects(
        ImmutableArray<Effect> effects,
        ImmutableSortedDictionary<string, TopicView> views
    )
    {
        if (
            effects.OfType<TopicEffect.AlterTopicConfig>().SingleOrDefault() is not { } alter
            || !alter.Changes.ContainsKey(MoveThrottle.MinInSyncReplicas)
            || views[alter.Topic].Partitions.FirstOrDefault(partition => partition.InSyncReplicas.IsEmpty)
                is not { } offline
        )
            return (effects, null);
        var others = alter with { Changes = alter.Changes.Remove(MoveThrottle.MinInSyncReplicas) };
        return (
            others.Changes.IsEmpty ? effects.Remove(alter) : effects.Replace(alter, others),
            new PartitionId(alter.Topic, offline.Id)
        );
    }

    private async Task WriteAsync(
        ChangeRun run,
        ResourceKey cluster,
        IEnumerable<Effect> effects,
        CancellationToken cancellationToken
    )
    {
        foreach (var effect in effects)
        {
            if (await topics.WriteAsync(cluster, effect, cancellationToken))
                run.CompletedSteps.Add(effect.Describe());
        }
    }

    private Task WriteStatusAsync(Run run, TopicView? view, Health health, CancellationToken cancellationToken) =>
        status.WriteAsync(run.Resource, live => TopicStatus.Of(live, view, health, status.Now), cancellationToken);

    private static TopicView? ViewOf(KafkaTopic topic, ObservedState observed) =>
        observed.Topics[topic.ClusterKey].GetValueOrDefault(topic.TopicName);
}

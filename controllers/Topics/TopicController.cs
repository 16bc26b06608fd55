using System.Collections.Immutable;
using GitOpsKafka.Contracts;
using GitOpsKafka.Controllers.Deletions;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Servers;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Topics;

/// <summary>Reconciles a KafkaTopic. It applies the resource and then creates or alters the topic in Kafka.</summary>
internal sealed class TopicController(
    ResourceApplier resources,
    CachedReader cache,
    DependentDeleter deleter,
    ITopicDeletionGuard checkpoints,
    IKafkaAdminProvider kafka,
    TopicWriter topics,
    TopicReplicator replicator,
    TenantPartitionGuard partitionLimit,
    StorageBudgetGuard budgets,
    PolicyGuard guard,
    TopicLossGuard losses,
    PolicyReader policies,
    VerifiedWriter verified,
    StatusWriter status
) : ServerObjectController<KafkaTopic>(resources, cache, status)
{
    public override ResourceKey ParentOf(DesiredResource desired) => ((KafkaTopic)desired.Value).ClusterKey;

    public override async Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        if (
            !KeptObjects.IsKept(run.Change)
            && await policies.DeleteOnlyResourceAsync<KafkaTopic>(run, EffectsOf, cancellationToken) is { } kept
        )
            return kept;
        try
        {
            return await DeleteFromKafkaAsync(run, cancellationToken);
        }
        catch (ServerApiException rejection)
            when (rejection.IsRejection && ServerPolicy.ForKindOf(ResourceKinds.ParentOf(run.Live)).BacksOffRejections)
        {
            await ReportAsync(
                run,
                new Health.Stalled(ExternalReasons.Of(rejection), rejection.Message),
                cancellationToken
            );
            throw;
        }

        static (Effect, Effect) EffectsOf(KafkaTopic topic) =>
            (new TopicEffect.DeleteTopic(topic.TopicName), new ExternalEffect.KeepTopic(topic.TopicName));
    }

    public override object StatusOf(KubeObject live, Health health, DateTimeOffset now) =>
        TopicStatus.Of(live, view: null, health, now);

    protected override async Task<StepResult?> CheckAsync(ChangeRun run, CancellationToken cancellationToken) =>
        await partitionLimit.CheckAsync(run, cancellationToken) ?? await budgets.CheckAsync(run, cancellationToken);

    protected override async Task<ObservedState> ObserveAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var topic = (KafkaTopic)run.Desired.Value;
        // Kafka comes first, so that a failure names its own cause instead of the cluster's status.
        var views = await kafka.For(topic.ClusterKey).DescribeTopicsAsync([topic.TopicName], cancellationToken);
        return (await ObserveClusterAsync(run, cancellationToken)).WithView(topic.ClusterKey, views);
    }

    /// <summary>Reuses the topic's description, so that a change needs no further request to Kafka.</summary>
    protected override async Task<ObservedState> ObserveAgainAsync(
        ChangeRun run,
        ObservedState earlier,
        CancellationToken cancellationToken
    )
    {
        var cluster = ParentOf(run.Desired);
        var observed = await ObserveClusterAsync(run, cancellationToken);
        return observed.WithView(cluster, earlier.Topics[cluster]);
    }

    protected override Task SettleAsync(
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

    /// <summary>A topic in any cluster can have more partitions than its manifest.</summary>
    protected override bool MayBeBlockedByServer(DesiredResource desired) => true;

    protected override Task<StepResult?> CheckObservedAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    ) => guard.CheckAgainstServerAsync(run, observed, cancellationToken);

    protected override async Task<StepResult> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var topic = (KafkaTopic)run.Desired.Value;
        var policy = ServerPolicy.Of(topic.ClusterKey, observed);
        var change = run.Plan(observed);
        ImmutableArray<Effect> effects = [.. change?.Effects.OfType<TopicEffect>() ?? []];
        if ((change?.Blocked ?? FindIgnoredWrites(run, effects)) is { } blocked)
        {
            // A partition count in the status marks the topic as adopted.
            var isOwned = !policy.HasOtherOwners || run.Resource.Live?.Status.Partitions is not null;
            var stalled = new Health.Stalled(blocked.Code, blocked.Explanation);
            await WriteStatusAsync(run, isOwned ? ViewOf(topic, observed) : null, stalled, cancellationToken);
            return new StepResult.Failed(blocked);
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
            return new StepResult.Failed(unapproved);
        }

        if (
            change?.Effects.OfType<AdoptRecreatedTopic>().SingleOrDefault() is { } adoption
            && !run.Written<TopicEffect.CreateTopic>().Any()
        )
            run.RecordOnce(adoption);
        if (policy.MayIgnoreWrites && !effects.IsEmpty)
            return await WriteOnceAsync(run, effects, cancellationToken);

        var resizes = effects.Where(effect => effect is TopicEffect.CreateTopic or TopicEffect.AddPartitions).ToList();
        // A lagging broker described the topic. Kafka would reject a repeated request.
        if (
            resizes.Exists(resize =>
                resize is TopicEffect.CreateTopic
                    ? run.Written<TopicEffect.CreateTopic>().Any()
                    : run.Written<Effect>().Contains(resize)
            )
        )
            return TopicWriter.WaitForReport;
        if (
            policy.AllowsReplicaMoves
            && await AlterInKafkaAsync(run, effects, observed, cancellationToken) is { } unfinished
        )
            return unfinished;
        // The status shows only the size of the topic, and only after a broker has reported it. The reconciler takes a
        // topic that has a size in its status and is missing in Kafka for a deleted one.
        var view = ViewOf(topic, resizes.Count > 0 ? await ObserveAsync(run, cancellationToken) : observed);
        if (view is null || view.Partitions.Length < topic.Spec.Partitions)
            return TopicWriter.WaitForReport;
        var factor = policy.AllowsReplicaMoves
            ? await replicator.ConfirmFactorAsync(run, observed, view, cancellationToken)
            : null;
        var spec = run.Desired.IsUnmanaged ? run.Desired.Applied.ToNode()["spec"]?.ToJsonString() : null;
        await Status.WriteAsync(
            run.Resource,
            live => TopicStatus.UpToDate(live, view, factor, Status.Now) with { ConfirmedSpec = spec },
            cancellationToken
        );
        return run.Complete(observed);
    }

    private async Task<StepResult> DeleteFromKafkaAsync(DeleteRun run, CancellationToken cancellationToken) =>
        await checkpoints.AwaitForTopicAsync(run, cancellationToken)
        ?? await deleter.DeleteFromParentAsync(
            run,
            async (cluster, effect) =>
            {
                // The write fetches Git first, which is of no use until the outage has ended.
                if (run.ServerFailure is not null)
                    await kafka.For(cluster).DescribeClusterAsync(cancellationToken);
                if (
                    effect is not TopicEffect.DeleteTopic { Topic: var name }
                    || !await RecreatedTopics.IsRecreatedAsync(kafka.For(cluster), run.Live, name, cancellationToken)
                )
                    return await topics.WriteAsync(cluster, effect, cancellationToken);
                run.RecordOnce(
                    new Effect.LeaveInKafka($"topic {name} was created after the deletion delay had started")
                );
                return false;
            },
            cancellationToken
        );

    private async Task<ObservedState> ObserveClusterAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var key = ParentOf(run.Desired);
        var observed = await policies.ObserveAsync(run, key, cancellationToken);
        return await FindManagedClusterAsync(key, cancellationToken) is { } cluster
            ? observed.WithView(key, ReplicationDefaults.Of(cluster))
            : observed;
    }

    /// <returns>Null if the cluster is external, missing or unreadable.</returns>
    private async Task<KafkaCluster?> FindManagedClusterAsync(ResourceKey key, CancellationToken cancellationToken) =>
        key.Kind == KafkaCluster.KindName
        && await Cache.FindAsync(key, cancellationToken) is { } live
        && ReadableClusters.Contains(live)
            ? ReadableClusters.Read(live)
            : null;

    /// <returns>Null if the topic was created; otherwise what it waits for.</returns>
    private async Task<StepResult?> CreateAsync(
        ChangeRun run,
        TopicEffect.CreateTopic creation,
        CancellationToken cancellationToken
    )
    {
        var key = ParentOf(run.Desired);
        // Wait until the KafkaCluster exists, even if the brokers already respond. Otherwise a later delete would
        // assume that the cluster is gone and orphan the topic.
        if (await FindManagedClusterAsync(key, cancellationToken) is not { } cluster)
            return new StepResult.Requeue(
                "ClusterNotFound",
                $"{key} does not exist yet; its topics are created after it"
            );
        // Kafka places the partitions only on the brokers that have registered.
        if (cluster.Status?.HasStarted != true)
        {
            var running = (await kafka.For(key).DescribeClusterAsync(cancellationToken)).Brokers;
            if (cluster.BrokerIds().Except(running.Select(broker => broker.Id)) is { IsEmpty: false } missing)
                return new StepResult.Requeue(
                    "WaitingForBrokers",
                    $"waiting for the first start of {string.Join(", ", missing.Select(cluster.PodOf))}, so that "
                        + "the partitions are spread over all brokers"
                );
        }

        await topics.WriteAsync(key, ReplicationDefaults.Of(cluster).AddTo(creation), cancellationToken);
        run.Record(creation);
        return null;
    }

    /// <returns>Null if the topic is up to date; otherwise the result of the step.</returns>
    private async Task<StepResult?> AlterInKafkaAsync(
        ChangeRun run,
        ImmutableArray<Effect> planned,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var cluster = ParentOf(run.Desired);
        if (planned.OfType<TopicEffect.CreateTopic>().SingleOrDefault() is { } creation)
            return await CreateAsync(run, creation, cancellationToken);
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
                run.Record(effect);
        }
    }

    private async Task<StepResult> WriteOnceAsync(
        ChangeRun run,
        ImmutableArray<Effect> effects,
        CancellationToken cancellationToken
    )
    {
        // A topic that was failing stays so, because its backoff counts from the first failure.
        var isFailing = run.Resource.Live?.IsCondition("Ready", "False") == true;
        return await verified.WriteOnceAsync(run, effects, effect =>
            topics.WriteAsync(ParentOf(run.Desired), effect, cancellationToken)
        ) ?? (isFailing ? TopicWriter.WaitForReport with { Progress = "" } : TopicWriter.WaitForReport);
    }

    private BlockReason? FindIgnoredWrites(ChangeRun run, ImmutableArray<Effect> remaining) =>
        !remaining.IsEmpty && verified.IsOverdue(run)
            ? new BlockReason(
                ExternalReasons.IgnoredByKafka,
                $"Kafka accepted this change but does not report it: {VerifiedWriter.Describe(remaining)}; "
                    + "remove it from the manifest, or stop the tool that reverts it"
            )
            : null;

    private Task WriteStatusAsync(Run run, TopicView? view, Health health, CancellationToken cancellationToken) =>
        Status.WriteAsync(run.Resource, live => TopicStatus.Of(live, view, health, Status.Now), cancellationToken);

    private static TopicView? ViewOf(KafkaTopic topic, ObservedState observed) =>
        observed.Topics[topic.ClusterKey].GetValueOrDefault(topic.TopicName);
}

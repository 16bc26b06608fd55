using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>Checks whether the platform matches the last commit by querying the simulated servers directly.</summary>
internal sealed class ConvergenceChecker(SimulationEnvironment environment)
{
    private const string MetadataTooNew = "MetadataTooNew";

    private static readonly ImmutableArray<ResourceType> Types =
    [
        .. ResourceKinds.All.Select(kind => kind.Type),
        .. ClusterRenderer.ObservedTypes,
    ];

    /// <summary>Describes the first difference from the desired state, or returns null if there is none.</summary>
    public async Task<string?> FindDifferenceAsync()
    {
        if (
            environment.EventLog.OffsetOf(SimulatedEventPump.Group) < environment.EventLog.Records.Count
            || environment.EventLog.OffsetOf(SimulatedEventPump.BlockGroup) < environment.EventLog.Records.Count
        )
            return "the worker has not consumed the whole event topic";
        if (
            !environment.EventLog.Records.Any(record =>
                record.Event is PlatformEvent.RevisionObserved { Commit.Sha: var sha }
                && sha == environment.Repository.Head
            )
        )
            return "the reconciler has not read the last commit";
        var revision = environment.Repository.RevisionOf(environment.Repository.Head);
        var observed = await ObserveAsync(revision);
        var plan = Planner.Plan(revision, observed, PlanPolicy.Default, includeInProgress: true);
        // If a cluster's metadata version is too new for its Kafka version, all other changes to that cluster are
        // blocked too.
        var clusters = revision
            .Resources.Values.Select(desired => desired.Value)
            .OfType<KafkaCluster>()
            .Where(cluster =>
                !plan.Changes.Any(change => change.Key == cluster.Key && change.Blocked?.Code == MetadataTooNew)
            )
            .ToList();
        if (
            clusters
                .Select(cluster => FindLeaderlessPartition(cluster, observed))
                .FirstOrDefault(problem => problem is not null) is
            { } leaderless
        )
            return leaderless;
        if (plan.Changes.FirstOrDefault(change => !IsExpectedBlock(change)) is { } change)
            return $"{change.Operation} of {change.Key} is still pending: "
                + $"{change.Blocked?.Explanation} "
                + $"{string.Join("; ", change.Effects.Select(effect => effect.Describe()))}";
        return revision
            .Resources.Values.Where(desired => !IsUnconfirmable(desired, plan, observed))
            .Select(desired => FindReadinessProblem(desired, observed))
            .FirstOrDefault(problem => problem is not null)
            ?? plan.Changes.Where(change => change.IsBlockUnreported)
                .Select(change =>
                    $"the status of {change.Key} does not report that it is blocked: {change.Blocked!.Explanation}"
                )
                .FirstOrDefault()
            ?? plan.ResolvedBlocks.Select(endedBlock =>
                    $"the status of {endedBlock.Key} reports a block that has ended: {endedBlock.Reason.Explanation}"
                )
                .FirstOrDefault()
            ?? clusters
                .Where(cluster => !ClusterNodes.Of(cluster, observed).IsSettled)
                .Select(cluster => $"the nodes of {cluster.Key} are not settled")
                .FirstOrDefault()
            ?? FindOrphanedTopic(observed)
            ?? clusters
                .Select(cluster => FindScalingLeftover(cluster, observed))
                .FirstOrDefault(problem => problem is not null);
    }

    /// <summary>
    /// Describes the requests that have no later outcome, or whose outcomes are out of order. If a change is requested
    /// again with the same id after another change, each request has its own outcome, and the later outcome counts.
    /// </summary>
    public IEnumerable<string> FindUnfinishedRequests()
    {
        var records = environment.EventLog.Records;
        foreach (var resourceRecords in records.GroupBy(record => record.Key))
        {
            var latestOutcomeOffset = -1L;
            var previousId = "";
            foreach (var request in resourceRecords.Where(record => record.Event is PlatformEvent.ChangeRequested))
            {
                var id = ((PlatformEvent.ChangeRequested)request.Event).ChangeId;
                var outcome = resourceRecords.FirstOrDefault(record =>
                    record.Offset > request.Offset && ChainedEventBus.FinishedChangeIdOf(record.Event) == id
                );
                if (outcome is null)
                    yield return $"request {request.Offset} of {request.Key} has no outcome";
                else if (
                    outcome.Offset < latestOutcomeOffset
                    && id != previousId
                    && !resourceRecords.Any(record =>
                        record.Offset > latestOutcomeOffset && ChainedEventBus.FinishedChangeIdOf(record.Event) == id
                    )
                )
                    yield return $"request {request.Offset} of {request.Key} finished before the preceding request";
                (latestOutcomeOffset, previousId) = (Math.Max(latestOutcomeOffset, outcome?.Offset ?? 0), id);
            }
        }
    }

    private async Task<ObservedState> ObserveAsync(Revision revision)
    {
        var objects = Types.ToImmutableDictionary(
            type => type,
            type => environment.Kubernetes.Store.List(type, null).Items.ToImmutableDictionary(live => live.Key)
        );
        var topics = ImmutableDictionary<ResourceKey, ImmutableSortedDictionary<string, TopicView>>.Empty;
        var settings = ImmutableDictionary<ResourceKey, ClusterSettingsView>.Empty;
        foreach (var cluster in revision.Resources.Values.Select(desired => desired.Value).OfType<KafkaCluster>())
        {
            try
            {
                topics = topics.SetItem(
                    cluster.Key,
                    await environment.Kafka.For(cluster.Key).DescribeTopicsAsync(null, CancellationToken.None)
                );
                settings = settings.SetItem(
                    cluster.Key,
                    await environment.Kafka.For(cluster.Key).DescribeBrokerConfigsAsync(CancellationToken.None)
                );
            }
            catch (ServerApiException)
            {
                // The topics and the configuration stay unknown. The nodes of this cluster are not settled either.
            }
        }

        return new ObservedState(objects).WithViews(topics).WithViews(settings);
    }

    /// <summary>
    /// Describes a partition without a leader. All brokers eventually return, and no manual change clears the eligible
    /// leader replicas, so such a partition is the fault of GitOpsKafka.
    /// </summary>
    private static string? FindLeaderlessPartition(KafkaCluster cluster, ObservedState observed) =>
        (
            from topic in (observed.Topics.GetValueOrDefault(cluster.Key)?.Values ?? [])
            from partition in topic.Partitions
            where partition.Leader is null
            select $"{topic.Name}-{partition.Id} of {cluster.Key} has no leader"
        ).FirstOrDefault();

    /// <summary>Returns whether the change is correctly blocked until a user intervenes.</summary>
    private bool IsExpectedBlock(Change change) =>
        change
            is { Operation: ChangeOperation.Delete, Blocked.Code: "DeletionProtected" or "InUse" }
                or { Blocked.Code: "FinalizeNotApproved" }
        || (change.Blocked?.Code == MetadataTooNew && WasCreatedAtNewerVersion(change.Key));

    /// <summary>
    /// Returns whether the version was raised before the first node started. The cluster then never ran the older
    /// version that Git reverts to.
    /// </summary>
    private bool WasCreatedAtNewerVersion(ResourceKey cluster) =>
        !environment.EventLog.Records.Any(record =>
            record.Event is PlatformEvent.ChangeApplied applied
            && applied.Resource == cluster
            && applied.Effects.Any(effect => effect.StartsWith("finalize", StringComparison.Ordinal))
        );

    /// <summary>
    /// Returns whether a cluster reports that an earlier update was not confirmed. A blocked manifest confirms nothing
    /// that deletes records, because it may contain the revert.
    /// </summary>
    private static bool IsUnconfirmable(DesiredResource desired, Plan plan, ObservedState observed) =>
        plan.Changes.Any(change => change.Key == desired.Key && change.Blocked?.Code == MetadataTooNew)
        && observed.Find(desired.Manifest.Key)?.FindTrueCondition("Stalled")?.Reason == FailedAttempt.UpdateUnconfirmed;

    private static string? FindReadinessProblem(DesiredResource desired, ObservedState observed)
    {
        if (observed.Find(desired.Manifest.Key) is not { } live)
            return $"{desired.Key} does not exist";
        if (live.At("status", "observedGeneration")?.GetInt64() != live.Generation)
            return $"the status of {desired.Key} does not describe generation {live.Generation}: {live.At("status")}";
        var ready = live.At("status", "conditions") is { } conditions
            ? conditions
                .EnumerateArray()
                .FirstOrDefault(condition => condition.GetProperty("type").ValueEquals("Ready"))
            : default;
        return ready.ValueKind == JsonValueKind.Object && ready.GetProperty("status").ValueEquals("True")
            ? null
            : $"{desired.Key} is not ready: {live.At("status")}";
    }

    /// <summary>
    /// Describes what scaling left behind: replicas on removed brokers, removed brokers that are still registered, or a
    /// throttle.
    /// </summary>
    private string? FindScalingLeftover(KafkaCluster cluster, ObservedState observed)
    {
        var kafka = environment.Kafka.Cluster(cluster.Key);
        var strandedTopic = (observed.Topics.GetValueOrDefault(cluster.Key)?.Values ?? []).FirstOrDefault(topic =>
            topic.Partitions.Any(partition => partition.Replicas.Any(id => id >= cluster.Spec.Brokers.Replicas))
        );
        return strandedTopic is not null ? $"{strandedTopic.Name} of {cluster.Key} has replicas on removed brokers"
            : kafka.RegisteredBrokers().Any(id => id >= cluster.Spec.Brokers.Replicas)
                ? $"{cluster.Key} still has these brokers registered: {string.Join(", ", kafka.RegisteredBrokers())}"
            : Enumerable
                .Range(0, cluster.Spec.Brokers.Replicas)
                .Any(id => kafka.SettingsOf(id).ContainsKey(MoveThrottle.FollowerRate))
                ? $"replicas of {cluster.Key} are still throttled"
            : null;
    }

    /// <summary>Describes a topic that outlived its resource. Manually created topics are allowed to remain.</summary>
    private string? FindOrphanedTopic(ObservedState observed)
    {
        var liveTopics = observed
            .OfType(ResourceKinds.Topics)
            .Values.Select(live => ResourceJson.Read<KafkaTopic>(live.Json))
            .ToList();
        return (
            from cluster in observed.Topics
            from topic in cluster.Value.Keys
            where
                topic != ManualChangeGenerator.UnmanagedTopic
                && !IsReleased(cluster.Key, topic)
                && !liveTopics.Exists(liveTopic => liveTopic.ClusterKey == cluster.Key && liveTopic.TopicName == topic)
            select $"topic {topic} of {cluster.Key} belongs to no resource"
        ).FirstOrDefault();
    }

    /// <summary>
    /// Returns whether the topic's resource was deleted with kubectl and never restored, because a commit also removed
    /// it before the worker recreated it. The topic is then indistinguishable from a manually created one, and
    /// GitOpsKafka does not delete data on a guess (decision 0005).
    /// </summary>
    private bool IsReleased(ResourceKey cluster, string topic) =>
        environment.ReleasedTopics.TryGetValue((cluster, topic), out var released)
        && !environment.EventLog.Records.Any(record =>
            record.Offset >= released.Offset
            && record.Event.About == released.Resource
            && record.Event
                is PlatformEvent.ChangeRequested { Operation: not ChangeOperation.Delete }
                    or PlatformEvent.ChangeApplied
        );
}

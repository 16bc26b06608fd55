using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;

namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>Plans one topic: the KafkaTopic resource and, if Kafka responded, the topic in Kafka.</summary>
internal static class TopicPlanning
{
    /// <summary>The reason of the blocked change while the topic has more partitions than desired.</summary>
    internal const string PartitionsCannotDecrease = nameof(PartitionsCannotDecrease);

    /// <summary>Returns everything that the plan reads besides the resource, or null if it was not observed.</summary>
    public static TopicState? StateOf(KafkaTopic topic, ObservedState observed)
    {
        var (cluster, name) = (topic.ClusterKey, topic.TopicName);
        var policy = ServerPolicy.Of(cluster, observed);
        var listing = observed.ViewsOf<TopicListing>().GetValueOrDefault(cluster);
        if (!policy.IsKnown || (listing?.Topics ?? observed.Topics.GetValueOrDefault(cluster)) is not { } topics)
            return null;
        var view = topics.GetValueOrDefault(name);
        // The defaults affect only this setting, so a change of the cluster does not plan the other topics again.
        var needsDefaults = view?.Config.ContainsKey(BrokerDefaults.MinIsrName) == true;
        var defaults = needsDefaults ? ReplicationDefaults.Find(cluster, observed) : null;
        return new TopicState(policy, view, listing?.FailureOf(name), defaults);
    }

    public static Change? Plan(ResourceDifference difference, KafkaTopic topic, ObservedState observed)
    {
        if (StateOf(topic, observed) is not var (policy, view, failure, _))
        {
            var unknown = Comparison.Unknown with { Block = CheckReportedPartitionCount(difference, topic) };
            return ServerPolicy.ForKindOf(topic.ClusterKey).Plan(difference, unknown);
        }

        var comparison = view is null
            ? CompareMissing(difference, topic, policy)
            : Compare(topic, view, policy, observed);
        if (view is not null && !policy.IsReadOnly)
            comparison = CompareId(comparison, difference.Live?.Status.TopicId, view);
        // A lagging broker reports too few partitions, and admission compares a new count with the status.
        if (view is not null && difference.Live?.At("spec", "partitions")?.GetInt32() != topic.Spec.Partitions)
            comparison = comparison with { Block = comparison.Block ?? CheckReportedPartitionCount(difference, topic) };
        return policy.Plan(
            difference,
            comparison with
            {
                Exclusion = policy.CheckOwnership(topic),
                Unreadable = Comparison.ReasonOf(failure),
                IsStatusOutdated = comparison.IsStatusOutdated || difference.HasOutdatedStatus,
                IsObservationOutdated = difference.Live?.Status.Partitions < view?.Partitions.Length,
            }
        );
    }

    /// <inheritdoc cref="KindDefinition.AsInServer"/>
    public static KafkaTopic? AsInKafka(KafkaTopic topic, ObservedState observed)
    {
        if (StateOf(topic, observed) is not { Failure: null } state)
            return topic;
        if (state.View is not { } view)
            return null;

        var config = topic.Spec.Config.ToDictionary(StringComparer.Ordinal);
        foreach (var key in TopicConfigs.FindChanges(topic, view, state.Policy, state.Defaults).Keys)
        {
            if (view.Config.TryGetValue(key, out var value))
                config[key] = new ConfigValue(value);
            else
                config.Remove(key);
        }

        var spec = topic.Spec with
        {
            Config = config,
            Partitions = topic.Spec.Partitions is null ? null : view.Partitions.Length,
            ReplicationFactor =
                topic.Spec.ReplicationFactor is null || TopicReplicas.AreMoving(view)
                    ? topic.Spec.ReplicationFactor
                    : view.ReplicationFactor,
        };
        return topic with { Spec = spec };
    }

    private static Comparison CompareMissing(ResourceDifference difference, KafkaTopic topic, ServerPolicy policy)
    {
        var creation = PlanCreation(topic);
        ImmutableArray<FieldDelta> deltas = [];
        if (policy.IsReadOnly)
            deltas = [Comparison.Delta("kafka.topic", null, topic.TopicName)];
        else if (WasDeleted(difference))
            deltas = [DeletionDelta(topic)];
        return new Comparison([creation], deltas)
        {
            AccurateStall = policy.IsReadOnly ? ExternalReasons.TopicNotFound : TopicLosses.TopicLost,
            Block = ProviderLimits.CheckCreation(policy.Provider, creation),
        };
    }

    private static Comparison CompareId(Comparison comparison, string? recorded, TopicView view)
    {
        if (view.FormatId() is not { } id || id == recorded)
            return comparison;
        if (recorded is null)
            return comparison with { IsStatusOutdated = true };
        return comparison with
        {
            Effects = comparison.Effects.Insert(0, new AdoptRecreatedTopic(view.Name)),
            Deltas = comparison.Deltas.Insert(0, Comparison.Delta("kafka.topicId", id, recorded)),
            AccurateStall = TopicLosses.TopicLost,
        };
    }

    private static Comparison Compare(KafkaTopic topic, TopicView view, ServerPolicy policy, ObservedState observed)
    {
        var changes = TopicConfigs.FindChanges(
            topic,
            view,
            policy,
            ReplicationDefaults.Find(topic.ClusterKey, observed)
        );
        ImmutableArray<Effect> effects = [.. PlanResizing(topic, view, policy, observed)];
        if (!changes.IsEmpty)
            effects = effects.Insert(0, new TopicEffect.AlterTopicConfig(topic.TopicName, changes));
        var deltas = effects.SelectMany(effect => DeltasOf(effect, view)).ToList();

        var surplus = CheckPartitionCount(topic, view.Partitions.Length);
        if (surplus is not null && policy.HasOtherOwners)
            deltas.Add(Comparison.Delta("kafka.partitions", view.Partitions.Length, topic.Spec.Partitions));
        var fixedFactor = policy.AllowsReplicaMoves ? null : CheckReplicationFactor(topic, view);
        if (fixedFactor is not null)
            deltas.Add(
                Comparison.Delta("kafka.replicationFactor", view.ReplicationFactor, topic.Spec.ReplicationFactor)
            );
        return new Comparison(effects, [.. deltas])
        {
            Block = surplus ?? fixedFactor ?? ProviderLimits.CheckConfigChange(policy.Provider, view, changes),
        };
    }

    /// <summary>
    /// Returns whether the topic was deleted directly in Kafka: the status shows that it existed, and its cluster has
    /// existed ever since. Kafka does not record who deleted it.
    /// </summary>
    private static bool WasDeleted(ResourceDifference difference) =>
        difference.Live?.Status.Partitions is not null
        && !difference.HasUnfinishedWork
        && difference.ClusterMissingSince is null;

    private static FieldDelta DeletionDelta(KafkaTopic topic) =>
        Comparison.Delta("kafka.topic", null, $"{topic.TopicName}, which Kafka has lost");

    private static TopicEffect.CreateTopic PlanCreation(KafkaTopic topic) =>
        new(topic.TopicName, topic.Spec.Partitions, topic.Spec.ReplicationFactor, DesiredConfig(topic));

    private static ImmutableSortedDictionary<string, string> DesiredConfig(KafkaTopic topic) =>
        topic.Spec.Config.ToImmutableSortedDictionary(
            setting => setting.Key,
            setting => setting.Value.Text,
            StringComparer.Ordinal
        );

    /// <summary>
    /// Returns the effects. Partitions are added last, because Kafka gives them as many replicas as the first partition
    /// has, including replicas that are being reassigned.
    /// </summary>
    private static IEnumerable<Effect> PlanResizing(
        KafkaTopic topic,
        TopicView view,
        ServerPolicy policy,
        ObservedState observed
    )
    {
        if (
            policy.AllowsReplicaMoves
            && topic.Spec.ReplicationFactor is { } factor
            && !TopicReplicas.AreMoving(view)
            && TopicReplicas.FindMismatchedCount(topic, view) is { } from
        )
        {
            yield return new TopicEffect.ChangeReplication(topic.TopicName, from, factor, PlanMoves(topic, observed));
        }

        if (topic.Spec.Partitions is { } partitions && partitions > view.Partitions.Length)
            yield return new TopicEffect.AddPartitions(topic.TopicName, view.Partitions.Length, partitions);
    }

    /// <returns>Null if the replica placement was not observed.</returns>
    private static MovePlan? PlanMoves(KafkaTopic topic, ObservedState observed) =>
        observed.Placements.ContainsKey(topic.ClusterKey)
        && observed.Find(ResourceKinds.ObjectOf(topic.ClusterKey)) is { } live
        && ResourceJson.TryRead<KafkaCluster>(live.Json) is { } cluster
        && ScalePlan.PlacementOf(cluster, live.Uid, observed) is { } view
            ? TopicReplicas.Plan(topic, cluster, view)
            : null;

    /// <summary>
    /// Checks the partition count from the status while Kafka is not observed. Otherwise any Kafka outage would let a
    /// blocked change through.
    /// </summary>
    private static BlockReason? CheckReportedPartitionCount(ResourceDifference difference, KafkaTopic topic) =>
        difference is { Live: { } live, ClusterMissingSince: null } && live.Status.Partitions is { } partitions
            ? CheckPartitionCount(topic, partitions)
            : null;

    private static BlockReason? CheckPartitionCount(KafkaTopic topic, int partitions) =>
        topic.Spec.Partitions < partitions
            ? new BlockReason(
                PartitionsCannotDecrease,
                $"the topic has {partitions} partitions, but the manifest specifies {topic.Spec.Partitions}; "
                    + "Kafka cannot remove partitions: increase spec.partitions, or delete and recreate the topic"
            )
            : null;

    /// <summary>
    /// Blocks another replication factor, because the placement of replicas belongs to those who run the cluster. A
    /// partition has extra replicas while they reassign it, so one matching partition is enough.
    /// </summary>
    private static BlockReason? CheckReplicationFactor(KafkaTopic topic, TopicView view) =>
        topic.Spec.ReplicationFactor is { } factor
        && !view.Partitions.Any(partition => partition.Replicas.Length == factor)
            ? new BlockReason(
                ExternalReasons.ReplicationFactorFixed,
                $"the topic has replication factor {view.ReplicationFactor}, but the manifest specifies {factor}; "
                    + "GitOpsKafka moves no replicas on an external cluster: reassign them with the cluster's own "
                    + "tools, or change or remove spec.replicationFactor"
            )
            : null;

    private static IEnumerable<FieldDelta> DeltasOf(Effect effect, TopicView view) =>
        effect switch
        {
            TopicEffect.AddPartitions add => [Comparison.Delta("kafka.partitions", add.From, add.To)],
            TopicEffect.ChangeReplication change =>
            [
                Comparison.Delta("kafka.replicationFactor", change.From, change.To),
            ],
            TopicEffect.AlterTopicConfig alter => alter.Changes.Select(change =>
                Comparison.Delta($"kafka.config[{change.Key}]", view.Config.GetValueOrDefault(change.Key), change.Value)
            ),
            _ => [],
        };

    /// <param name="View">Null if the topic does not exist or is unreadable.</param>
    /// <param name="Failure">Why the topic is unreadable, or null.</param>
    /// <param name="Defaults">Null unless the topic has a minimum of its own in a live KafkaCluster.</param>
    internal sealed record TopicState(
        ServerPolicy Policy,
        TopicView? View,
        IRequestFailure? Failure,
        ReplicationDefaults? Defaults
    );
}

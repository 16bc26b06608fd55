using System.Collections.Immutable;
using System.Text.Json;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.ExternalClusters.Planning;

/// <summary>Plans a topic of an external cluster. Only what the manifest declares is compared.</summary>
internal static class ExternalTopicPlanning
{
    /// <summary>Returns everything that the plan reads besides the resource, or null if it was not observed.</summary>
    public static TopicState? StateOf(KafkaTopic topic, ObservedState observed) =>
        observed.ViewsOf<TopicListing>().GetValueOrDefault(topic.ClusterKey) is { } listing
        && observed.FindExternalCluster(topic.ClusterKey) is { } cluster
            ? new TopicState(
                cluster,
                listing.Topics.GetValueOrDefault(topic.TopicName),
                listing.FailureOf(topic.TopicName)
            )
            : null;

    public static Change? Plan(ResourceDifference difference, KafkaTopic topic, ObservedState observed)
    {
        if (StateOf(topic, observed) is not { } state)
            return ExternalPlanning.PlanUnobserved(difference);

        var planning = new ExternalPlanning(difference, state.Cluster);
        if (CheckOwnership(state.Cluster, topic) is { } foreign)
            return planning.Exclude(foreign);
        if (state.Failure is not null)
            return planning.Plan(Comparison.Empty with { Unreadable = state.Failure });
        return planning.Plan(
            state.View is null
                ? CompareMissing(difference, topic, state.Cluster)
                : Compare(topic, state.View, state.Cluster)
        );
    }

    /// <summary>
    /// Returns whether the deletion of the resource leaves the topic in Kafka. It returns false if external clusters
    /// were not observed, so the worker checks the cluster before it deletes the topic.
    /// </summary>
    public static bool IsKept(KafkaTopic topic, ObservedState observed) =>
        observed.Objects.ContainsKey(ResourceKinds.ExternalClusters)
        && observed.FindExternalCluster(topic.ClusterKey)?.MayDeleteTopic(topic) != true;

    public static BlockReason? CheckOwnership(ExternalKafkaCluster cluster, KafkaTopic topic) =>
        cluster.OwnsTopic(topic.TopicName)
            ? null
            : new BlockReason(
                ExternalReasons.NotOwned,
                $"topic {Print.Value(topic.TopicName)} matches no prefix in spec.ownership.topicPrefixes of "
                    + $"{topic.ClusterKey}; add a prefix there, or remove this resource"
            );

    private static Comparison CompareMissing(
        ResourceDifference difference,
        KafkaTopic topic,
        ExternalKafkaCluster cluster
    )
    {
        var creation = TopicPlanning.PlanCreation(topic);
        ImmutableArray<FieldDelta> deltas = [];
        if (cluster.Spec.Mode == ManagementMode.Observe)
            deltas = [Delta("kafka.topic", null, topic.TopicName)];
        else if (TopicPlanning.WasDeleted(difference))
            deltas = [TopicPlanning.DeletionDelta(topic)];
        return new Comparison([creation], deltas)
        {
            AccurateStall = cluster.Spec.Mode == ManagementMode.Observe ? ExternalReasons.TopicNotFound : null,
            Block = ProviderLimits.CheckCreation(cluster.Spec.Provider, creation),
        };
    }

    private static Comparison Compare(KafkaTopic topic, TopicView view, ExternalKafkaCluster cluster)
    {
        var changes = topic
            .Spec.Config.Where(setting =>
                !TopicPlanning.IsSameValue(setting.Key, setting.Value.Text, view.Config.GetValueOrDefault(setting.Key))
            )
            .ToImmutableSortedDictionary(
                setting => setting.Key,
                string? (setting) => setting.Value.Text,
                StringComparer.Ordinal
            );
        List<Effect> effects = changes.IsEmpty ? [] : [new TopicEffect.AlterTopicConfig(topic.TopicName, changes)];
        List<FieldDelta> deltas =
        [
            .. changes.Select(change =>
                Delta($"kafka.config[{change.Key}]", view.Config.GetValueOrDefault(change.Key), change.Value)
            ),
        ];

        if (topic.Spec.Partitions is { } partitions && partitions != view.Partitions.Length)
        {
            deltas.Add(Delta("kafka.partitions", view.Partitions.Length, partitions));
            if (partitions > view.Partitions.Length)
                effects.Add(new TopicEffect.AddPartitions(topic.TopicName, view.Partitions.Length, partitions));
        }

        var replicationBlock = CheckReplicationFactor(topic, view);
        if (replicationBlock is not null)
            deltas.Add(Delta("kafka.replicationFactor", view.ReplicationFactor, topic.Spec.ReplicationFactor));

        return new Comparison([.. effects], [.. deltas])
        {
            Block = TopicPlanning.CheckPartitionCount(topic, view.Partitions.Length)
                ?? replicationBlock
                ?? ProviderLimits.CheckConfigChange(cluster.Spec.Provider, view, changes),
        };
    }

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

    private static FieldDelta Delta(string path, object? actual, object? desired) =>
        new(path, ToJson(actual), ToJson(desired));

    private static JsonElement? ToJson(object? value) =>
        value is null ? null : JsonSerializer.SerializeToElement(value);

    /// <param name="View">Null if the topic does not exist or is unreadable.</param>
    /// <param name="Failure">Why the topic is unreadable, or null.</param>
    internal sealed record TopicState(ExternalKafkaCluster Cluster, TopicView? View, IRequestFailure? Failure);
}

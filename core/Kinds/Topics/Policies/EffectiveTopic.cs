using System.Runtime.CompilerServices;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics.Rules;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Topics.Policies;

/// <summary>The values that Kafka gives a topic: those of its manifest, or else the cluster's defaults. Pure.</summary>
public sealed class EffectiveTopic(KafkaTopic topic, Resource cluster)
{
    /// <summary>The value with which a limit for local segments is the same as that for all segments.</summary>
    private const string SameAsTotal = "-2";

    private const string LocalPrefix = "local.";

    private static readonly ConditionalWeakTable<KafkaCluster, Dictionary<string, string>> Defaults = [];

    /// <summary>The number of partitions; null if the manifest omits it and the cluster is external.</summary>
    public long? Partitions => topic.Spec.Partitions ?? (cluster as KafkaCluster)?.EffectiveNumber("num.partitions");

    /// <summary>The replication factor; null if the manifest omits it and the cluster is external.</summary>
    public long? ReplicationFactor =>
        topic.Spec.ReplicationFactor ?? (cluster as KafkaCluster)?.EffectiveNumber("default.replication.factor");

    /// <summary>Returns the value of a key, or null if the manifest omits it and its default is unknown.</summary>
    public string? Config(string key)
    {
        var value = topic.Settings().Text(key) ?? DefaultOf(key);
        return value?.Trim() == SameAsTotal && key.StartsWith(LocalPrefix, StringComparison.Ordinal)
            ? Config(key[LocalPrefix.Length..])
            : value;
    }

    /// <summary>
    /// Returns the most bytes that the topic can occupy, or null if nothing limits them. Kafka deletes a segment only
    /// if <c>retention.bytes</c> remain afterward, so a replica can exceed that limit by one segment. The default size
    /// does not count, because a manifest that omits the size can adopt a larger topic.
    /// </summary>
    /// <param name="status">
    /// The size of the existing topic, which counts if the manifest omits it; null if none.
    /// </param>
    public Int128? ReservedBytes(KafkaTopicStatus? status)
    {
        var partitions = topic.Spec.Partitions ?? status?.Partitions;
        var replicas = topic.Spec.ReplicationFactor ?? status?.ReplicationFactor;
        if (!DeletesSegments() || Number("retention.bytes") is not (>= 0 and { } retention))
            return null;

        return ((Int128)retention + Number("segment.bytes")) * partitions * replicas;
    }

    /// <summary>Returns each field that keeps <see cref="ReservedBytes"/> unknown, with its remedy.</summary>
    internal IEnumerable<(FieldPath Path, string Remedy)> FindUnlimitedFields(KafkaTopicStatus? status)
    {
        if ((topic.Spec.Partitions ?? status?.Partitions) is null)
            yield return (FieldPath.Spec.Field("partitions"), "set the number of partitions");
        if ((topic.Spec.ReplicationFactor ?? status?.ReplicationFactor) is null)
            yield return (FieldPath.Spec.Field("replicationFactor"), "set the replication factor");
        if (!DeletesSegments())
            yield return (Settings.Path(CleanupPolicy.Key), "set a cleanup.policy that includes delete");
        if (Number("retention.bytes") is not >= 0)
            yield return (Settings.Path("retention.bytes"), "set retention.bytes to the limit of one partition");
        if (Number("segment.bytes") is null)
            yield return (Settings.Path("segment.bytes"), "set segment.bytes, by which a partition exceeds its limit");
    }

    private bool DeletesSegments() =>
        Config(CleanupPolicy.Key)?.Split(',', StringSplitOptions.TrimEntries).Contains("delete") == true;

    private long? Number(string key) =>
        long.TryParse(Config(key), NumberStyles.Integer, CultureInfo.InvariantCulture, out var number) ? number : null;

    private string? DefaultOf(string key) =>
        cluster is KafkaCluster managed ? Defaults.GetValue(managed, ReadDefaults).GetValueOrDefault(key) : null;

    private static Dictionary<string, string> ReadDefaults(KafkaCluster cluster)
    {
        var config = cluster.DeclaredConfig().Where(setting => setting.Value is not null).ToDictionary();
        return TopicSettingRisks.DefaultsOf(SettingComparison.ConfigOf(config), cluster.VersionOrNewest());
    }
}

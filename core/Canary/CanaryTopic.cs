namespace GitOpsKafka.Core.Canary;

/// <summary>The topic to which the canary writes its probes. It holds no user data. Pure.</summary>
public static class CanaryTopic
{
    public const string Name = "__gitopskafka_canary";

    internal const string MinInSyncKey = "min.insync.replicas";

    /// <summary>The configuration on an external cluster. It has only keys that the managed services accept.</summary>
    internal static ImmutableSortedDictionary<string, string> ExternalConfig { get; } =
        Config(minInSync: 1)
            .Where(setting => setting.Key is "cleanup.policy" or "message.timestamp.type" or "retention.ms")
            .ToImmutableSortedDictionary(StringComparer.Ordinal);

    /// <summary>Returns the health of the cluster without the partitions of the canary topic.</summary>
    public static KafkaHealthView WithoutCanary(this KafkaHealthView health) =>
        health with
        {
            Partitions = health.Partitions.RemoveAll(partition => partition.Topic == Name),
        };

    /// <summary>
    /// Returns the configuration of the topic. It overrides the broker defaults that would compress or compact the
    /// records, or keep them for long.
    /// </summary>
    internal static ImmutableSortedDictionary<string, string> Config(int minInSync) =>
        new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["cleanup.policy"] = "delete",
            ["compression.type"] = "producer",
            // The brokers would otherwise reject or expire the records of a worker whose clock is wrong.
            ["message.timestamp.type"] = "LogAppendTime",
            [MinInSyncKey] = minInSync.ToString(CultureInfo.InvariantCulture),
            ["retention.bytes"] = "16777216",
            ["retention.ms"] = "3600000",
            ["segment.bytes"] = "4194304",
            ["segment.ms"] = "3600000",
        }.ToImmutableSortedDictionary(StringComparer.Ordinal);
}

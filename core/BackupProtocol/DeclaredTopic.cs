namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>The retention and the cleanup policy that a KafkaTopic applies after a restore. Immutable.</summary>
/// <param name="Name">The name of the topic in Kafka.</param>
/// <param name="Config">The values of <see cref="Keys"/>. An omitted key gets the default of the brokers.</param>
public sealed record DeclaredTopic(string Name, IReadOnlyDictionary<string, string> Config)
{
    /// <summary>The topic configuration keys that determine which records Kafka deletes.</summary>
    public static IReadOnlyList<string> Keys { get; } =
    ["cleanup.policy", "min.compaction.lag.ms", "retention.bytes", "retention.ms"];
}

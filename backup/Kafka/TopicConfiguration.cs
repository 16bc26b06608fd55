namespace GitOpsKafka.Backup.Kafka;

/// <summary>The configuration of a topic. Immutable.</summary>
/// <param name="Overrides">The values that are set on the topic.</param>
/// <param name="Effective">
/// The values that apply to cleanup, retention, compression, timestamps and the batch size, whether they are set on
/// the topic or on the broker.
/// </param>
internal sealed record TopicConfiguration(
    IReadOnlyDictionary<string, string> Overrides,
    IReadOnlyDictionary<string, string> Effective
)
{
    /// <summary>The keys of <see cref="Effective"/>.</summary>
    public static IReadOnlyList<string> EffectiveKeys { get; } =
    [
        "cleanup.policy",
        "compression.type",
        "delete.retention.ms",
        "max.message.bytes",
        "message.timestamp.type",
        "min.compaction.lag.ms",
        "retention.bytes",
        "retention.ms",
        "segment.bytes",
        "segment.ms",
    ];

    /// <summary>The settings for cleanup and compression that the topic inherits from the brokers.</summary>
    public IReadOnlyDictionary<string, string> Defaults =>
        DeclaredTopic
            .Keys.Concat(["compression.type", "segment.bytes", "segment.ms"])
            .Where(key => Effective.ContainsKey(key) && !Overrides.ContainsKey(key))
            .ToDictionary(key => key, key => Effective[key], StringComparer.Ordinal);

    public bool IsCompacted =>
        Effective.GetValueOrDefault("cleanup.policy", "").Contains("compact", StringComparison.Ordinal);

    /// <summary>How long compaction keeps a tombstone, in milliseconds. Kafka's default is one day.</summary>
    public long DeleteRetentionMs =>
        long.TryParse(Effective.GetValueOrDefault("delete.retention.ms"), out var value) ? value : 86_400_000;
}

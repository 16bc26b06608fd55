namespace GitOpsKafka.Platform.Kinds.Mirrors;

/// <summary>The retention of the readable topics of a cluster, by name. Immutable.</summary>
public sealed record RetentionView(IReadOnlyDictionary<string, TopicRetention> Topics);

/// <summary>How long a topic keeps its records. Immutable.</summary>
/// <param name="Milliseconds"><see cref="Unlimited"/> if the topic does not delete records by age.</param>
/// <param name="IsOwn">False if the value is a default of the brokers.</param>
public sealed record TopicRetention(long Milliseconds, bool IsOwn)
{
    public const long Unlimited = long.MaxValue;

    /// <summary>A retention of 100 years counts as unlimited, as it does in what Kafka reports.</summary>
    internal const long MaxMilliseconds = 36_500L * 86_400_000;

    /// <summary>The size limit of a partition, or <see cref="Unlimited"/>.</summary>
    public long Bytes { get; init; } = Unlimited;

    /// <summary>False if <see cref="Bytes"/> is a default of the brokers.</summary>
    public bool HasOwnBytes { get; init; }

    /// <summary>Whether the plan changes the KafkaTopic.</summary>
    internal bool IsChanged { get; init; }
}

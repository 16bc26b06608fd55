namespace GitOpsKafka.Core.Kinds.Mirrors;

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

    /// <inheritdoc cref="RetentionLimits.Compacts"/>
    public bool Compacts { get; init; }

    /// <summary>False if <see cref="Compacts"/> is a default of the brokers.</summary>
    public bool HasOwnPolicy { get; init; }

    /// <param name="own">The settings that the topic overrides.</param>
    public static TopicRetention Of(RetentionLimits effective, IReadOnlyDictionary<string, string> own) =>
        new((long?)effective.Age?.TotalMilliseconds ?? Unlimited, MirrorRetention.MillisecondsOf(own) is not null)
        {
            Bytes = effective.Bytes ?? Unlimited,
            HasOwnBytes = MirrorRetention.BytesOf(own) is not null,
            Compacts = effective.Compacts,
            HasOwnPolicy = MirrorRetention.Compacts(own) is not null,
        };

    /// <summary>Whether the plan changes the KafkaTopic.</summary>
    internal bool IsChanged { get; init; }
}

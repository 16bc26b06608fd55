using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Queries.History;

/// <summary>Configures the audit index of a console. Immutable.</summary>
public sealed record AuditIndexOptions
{
    public const int DefaultMaxEvents = 1_200_000;

    /// <summary>
    /// Returns the event topic. The index calls it again after each failure, so it can return renewed credentials. The
    /// console shows the message of its exception.
    /// </summary>
    public required Func<CancellationToken, Task<EventTopicTarget>> FindTopicAsync { get; init; }

    /// <summary>Reads the signed audit checkpoint; null if the topic does not belong to an installation.</summary>
    public Func<CancellationToken, Task<CheckpointEvidence>>? ReadCheckpointAsync { get; init; }

    /// <summary>The directory for the cache that survives a restart. Null selects a temporary file.</summary>
    public string? ScratchDirectory { get; init; }

    /// <summary>The number of events at which the index drops the oldest quarter.</summary>
    public int MaxEvents { get; init; } = DefaultMaxEvents;
}

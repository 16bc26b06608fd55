namespace GitOpsKafka.Queries.History;

/// <summary>Whether the audit index reflects the event topic.</summary>
public enum AuditIndexState
{
    /// <summary>The index has not reached the end of the topic yet, so recent events are missing.</summary>
    Loading,
    Live,

    /// <summary>The topic cannot be read. The index keeps the events that it has, and retries.</summary>
    Unavailable,
}

/// <summary>Why the verification has not confirmed the records of the index.</summary>
internal enum IndexDoubt
{
    None,

    /// <summary>The index has no hashes because it relies on the id of the topic, which the verifier could not read.</summary>
    NotCompared,
    RecordsDiffer,
}

/// <summary>The state of the audit index. It has no counts, which would reveal other namespaces. Immutable.</summary>
public sealed record AuditIndexStatus(AuditIndexState State)
{
    /// <summary>The share of the topic that is indexed, 0 to 100.</summary>
    public int Percent { get; init; }

    /// <summary>Why the topic is unavailable.</summary>
    public string? Problem { get; init; }

    /// <summary>When an unavailable topic last responded; null if it never has.</summary>
    public DateTimeOffset? LastReadAt { get; init; }

    /// <summary>The time up to which the index has dropped events to stay within its limits; null if it has all.</summary>
    public DateTimeOffset? DroppedUntil { get; init; }

    /// <summary>When the index started over because the topic had been recreated or truncated.</summary>
    public DateTimeOffset? RestartedAt { get; init; }

    /// <summary>Explains why recent events may be missing; null if the index is up to date.</summary>
    public DataSourceProblem? ToProblem() =>
        State switch
        {
            AuditIndexState.Loading => new DataSourceProblem(
                "The audit log is loading",
                $"The console has read {Percent}% of the event topic, oldest events first. Recent events are missing."
            )
            {
                Level = StatusLevel.Neutral,
            },
            AuditIndexState.Unavailable => new DataSourceProblem(
                "The audit log is unavailable",
                Problem is null
                    ? "The console cannot read the event topic."
                    : $"The console cannot read the event topic: {Problem.TrimEnd('.')}."
            )
            {
                LastUpdatedAt = LastReadAt,
                Remedy = Problem is null
                    ? "It keeps retrying. If the problem lasts, contact the administrator of GitOpsKafka."
                    : "It keeps retrying. Run 'gitopskafka check' to find the cause.",
            },
            _ => null,
        };
}

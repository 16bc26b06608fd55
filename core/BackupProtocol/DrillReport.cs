namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>The result of a trial restore. Immutable.</summary>
public sealed record DrillReport
{
    public required DateTimeOffset FinishedAt { get; init; }

    /// <summary>The sequence number of the restored checkpoint. Null if the drill failed before it chose one.</summary>
    public long? Checkpoint { get; init; }

    /// <summary>The measured recovery time, including the verification.</summary>
    public TimeSpan Duration { get; init; }

    public long Records { get; init; }

    public long Bytes { get; init; }

    /// <summary>The number of records that equal those in Kafka. Null if the drill did not compare them.</summary>
    public long? ComparedRecords { get; init; }

    /// <summary>Null if the drill succeeded.</summary>
    public JobFault? Fault { get; init; }
}

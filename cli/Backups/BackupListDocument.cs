using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Cli.Backups;

/// <summary>The output of <c>backup list</c>. Immutable.</summary>
internal sealed record BackupListDocument
{
    public required string Location { get; init; }

    public required int Format { get; init; }

    public required string Owner { get; init; }

    /// <summary>Null if the backup is not encrypted.</summary>
    public string? KeyId { get; init; }

    public CheckpointSummary? FirstRecoverablePoint { get; init; }

    public CheckpointSummary? LastRecoverablePoint { get; init; }

    /// <summary>The number of retained checkpoints, of which <see cref="Checkpoints"/> may show only some.</summary>
    public int TotalCheckpoints { get; init; }

    public required IReadOnlyList<ListedCheckpoint> Checkpoints { get; init; }

    public required IReadOnlyList<ListedTopic> Topics { get; init; }

    /// <summary>The gaps that the last recovery point records.</summary>
    public required IReadOnlyList<BackupGap> Gaps { get; init; }
}

/// <summary>A checkpoint with the records and the stored bytes that it added. Immutable.</summary>
internal sealed record ListedCheckpoint(
    long Sequence,
    DateTimeOffset Time,
    string Hash,
    string? Commit,
    bool Complete,
    int Topics,
    long Records,
    long Bytes
)
{
    /// <summary>The number of records that the store holds from this checkpoint and all earlier ones.</summary>
    public long TotalRecords { get; init; }

    /// <summary>The stored size of those records.</summary>
    public long TotalBytes { get; init; }

    public static ListedCheckpoint Of(CheckpointInfo info) =>
        new(info.Sequence, info.Time, info.Hash, info.Commit, info.IsComplete, info.Topics, info.Records, info.Bytes);
}

/// <summary>A topic with the first and last recovery points that contain it. Immutable.</summary>
/// <param name="Current">Whether the last recovery point of the backup contains it.</param>
internal sealed record ListedTopic(
    string Name,
    string Id,
    CheckpointSummary FirstRecoverablePoint,
    CheckpointSummary LastRecoverablePoint,
    bool Current
)
{
    /// <summary>The number of records that its last recovery point restores. Null if they were not counted.</summary>
    public long? Records { get; init; }

    /// <summary>The stored size of those records.</summary>
    public long? Bytes { get; init; }
}

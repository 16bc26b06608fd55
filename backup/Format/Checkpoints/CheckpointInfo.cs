using System.Text.Json.Serialization;

namespace GitOpsKafka.Backup.Format.Checkpoints;

/// <summary>What a listing shows of a <see cref="Checkpoint"/>. Immutable.</summary>
internal sealed record CheckpointInfo
{
    public required long Sequence { get; init; }

    public required string Hash { get; init; }

    public string? PreviousHash { get; init; }

    public required DateTimeOffset Time { get; init; }

    public string? Commit { get; init; }

    [JsonPropertyName("complete")]
    public required bool IsComplete { get; init; }

    /// <summary>The number of topics.</summary>
    public int Topics { get; init; }

    /// <summary>The number of gaps.</summary>
    public int Gaps { get; init; }

    /// <summary>The number of records that this checkpoint added.</summary>
    public long Records { get; init; }

    /// <summary>The size of the packs that this checkpoint added, in bytes.</summary>
    public long Bytes { get; init; }

    public static CheckpointInfo Of(Checkpoint checkpoint) =>
        new()
        {
            Sequence = checkpoint.Sequence,
            Hash = checkpoint.Hash,
            PreviousHash = checkpoint.PreviousHash,
            Time = checkpoint.Time,
            Commit = checkpoint.Commit,
            IsComplete = checkpoint.IsComplete,
            Topics = checkpoint.Topics.Count,
            Gaps = checkpoint.Gaps.Count,
            Records = checkpoint.Packs.Sum(pack => pack.Records),
            Bytes = checkpoint.Packs.Sum(pack => pack.Size),
        };

    public CheckpointSummary ToSummary() => new(Sequence, Time, Hash, Commit);
}

namespace GitOpsKafka.Backup.Format.Blocks;

/// <summary>Describes a block, which has at least one record, and locates it in its pack. Immutable.</summary>
internal sealed record BlockEntry
{
    public required HistoryKey History { get; init; }

    public required string PackKey { get; init; }

    /// <summary>The position of the stored block in the pack, in bytes.</summary>
    public required long Position { get; init; }

    /// <summary>The size of the stored block in bytes.</summary>
    public required int Length { get; init; }

    /// <summary>The size of the records in bytes, before compression.</summary>
    public required int RawLength { get; init; }

    public required int RecordCount { get; init; }

    public required long FirstOffset { get; init; }

    /// <summary>The offset of the last record plus one.</summary>
    public required long EndOffset { get; init; }

    public required long MinTimestamp { get; init; }

    public required long MaxTimestamp { get; init; }

    /// <summary>The SHA-256 hash of the stored block.</summary>
    public required ReadOnlyMemory<byte> Hash { get; init; }

    public required OffsetRuns Runs { get; init; }
}

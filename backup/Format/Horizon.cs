namespace GitOpsKafka.Backup.Format;

/// <summary>
/// Records what has expired. Retention stores it before it deletes anything, so readers can distinguish an expired
/// object from a lost one. Immutable.
/// </summary>
internal sealed record Horizon
{
    /// <summary>The horizon of a backup in which nothing has expired.</summary>
    public static Horizon None { get; } = new() { FirstCheckpoint = 1 };

    /// <summary>The oldest retained checkpoint. It and all later ones keep every block that they added.</summary>
    public required long FirstCheckpoint { get; init; }

    /// <summary>The keys of the catalogs that are needed for older blocks, oldest first.</summary>
    public IReadOnlyList<string> Catalogs { get; init; } = [];

    /// <summary>The histories whose older blocks are retained.</summary>
    public IReadOnlyList<HistoryFloor> Floors { get; init; } = [];
}

/// <summary>An older block of this history is retained if it has an offset at or above Offset. Immutable.</summary>
internal sealed record HistoryFloor(string TopicId, int Partition, long Generation, long Offset);

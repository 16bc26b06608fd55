namespace GitOpsKafka.Backup.Format.Packs;

/// <summary>Identifies a stored pack and, through the hash of its index, all its contents. Immutable.</summary>
internal sealed record PackReference
{
    public required string Key { get; init; }

    /// <summary>The size of the object in bytes.</summary>
    public required long Size { get; init; }

    /// <summary>The size of the stored index in bytes.</summary>
    public required int IndexLength { get; init; }

    /// <summary>The SHA-256 hash of the stored index, in hexadecimal.</summary>
    public required string IndexHash { get; init; }

    public long Records { get; init; }

    /// <summary>The topics that have blocks in the pack. Empty in a catalog, which has the whole index.</summary>
    public IReadOnlyList<string> TopicIds { get; init; } = [];
}

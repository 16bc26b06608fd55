namespace GitOpsKafka.Backup.Verification;

/// <summary>The result of a verification. Immutable.</summary>
internal sealed record VerificationReport
{
    public bool IsIntact => Findings.Count == 0 && Missing is not { Count: > 0 };

    public int Checkpoints { get; init; }

    public int Packs { get; init; }

    /// <summary>The size of the retained packs in bytes.</summary>
    public long Bytes { get; init; }

    /// <summary>The number of records that were downloaded and decoded. Null for a quick verification.</summary>
    public long? Records { get; init; }

    /// <summary>One finding for each object, sorted by key.</summary>
    public IReadOnlyList<BackupFinding> Findings { get; init; } = [];

    /// <summary>What a restore of each topic's last recovery point would omit. Null if that is unknown.</summary>
    public IReadOnlyList<MissingRange>? Missing { get; init; }
}

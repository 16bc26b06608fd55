namespace GitOpsKafka.Queries.History.Index;

/// <summary>Bounds the memory and the disk space of the audit index. Immutable.</summary>
/// <param name="ScratchDirectory">See <see cref="AuditIndexOptions.ScratchDirectory"/>.</param>
internal sealed record AuditIndexLimits(string? ScratchDirectory, int MaxEvents)
{
    public const long DefaultMaxScratchBytes = 768L << 20;

    /// <summary>The size of the compressed events at which the index drops the oldest quarter.</summary>
    public long MaxScratchBytes { get; init; } = DefaultMaxScratchBytes;
}

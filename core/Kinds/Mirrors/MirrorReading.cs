using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>One observation of a mirror, which <see cref="MirrorLedger"/> compares with the last. Immutable.</summary>
/// <param name="State">The state of the connector and all its tasks. Null if they differ or have failed.</param>
/// <param name="Topics">The topics that the mirror copies.</param>
/// <param name="Partitions">The selected partitions that exist in the source.</param>
public sealed record MirrorReading(
    ConnectorState? State,
    NameSelection Topics,
    MirrorPositions Positions,
    IReadOnlyDictionary<PartitionId, PartitionReading> Partitions
)
{
    /// <summary>Whether the mirror continues at the end of a partition whose position is out of range.</summary>
    public bool ResetsToEnd { get; init; }

    /// <summary>The topics whose records expire earlier in the target. Null if that is unknown.</summary>
    public IReadOnlySet<string>? ShortLivedTopics { get; init; }

    /// <summary>The copied topics that the source neither lists nor reports as deleted.</summary>
    public IReadOnlySet<string> HiddenTopics { get; init; } = new HashSet<string>(StringComparer.Ordinal);
}

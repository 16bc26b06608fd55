using System.ComponentModel;

namespace GitOpsKafka.Core.Kinds.Clusters.Migration;

/// <summary>The progress of a migration from ZooKeeper to KRaft, or of its rollback. Immutable.</summary>
public sealed record MigrationStatus
{
    [Description("The current phase. The migration can be reverted until the phase is Finalizing.")]
    public MigrationPhase Phase { get; init; }

    [Description("When the phase began.")]
    public DateTimeOffset? Since { get; init; }
}

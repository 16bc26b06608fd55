using System.ComponentModel;

namespace GitOpsKafka.Core.Kinds.Clusters.Security;

/// <summary>The progress of a change of <c>internalTls</c> or <c>authorization</c>. Immutable.</summary>
public sealed record SecurityStatus
{
    [Description("The current phase. Before Enforced, every client that can connect may still do everything.")]
    public SecurityPhase Phase { get; init; }

    [Description("When the phase began.")]
    public DateTimeOffset? Since { get; init; }
}

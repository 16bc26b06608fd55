using System.ComponentModel;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Resources.Statuses;

/// <summary>The status fields that all kinds have. Immutable.</summary>
public abstract record ResourceStatus
{
    [Description("The metadata.generation that this status is based on.")]
    public long ObservedGeneration { get; init; }

    [Description(Acceptance.FieldDescription)]
    public string? Accepted { get; init; }

    [Description(AppliedManifest.FieldDescription)]
    public AppliedManifest? LastApplied { get; init; }

    [Description("Current conditions, including the kstatus conditions Ready, Reconciling and Stalled.")]
    public IReadOnlyList<Condition> Conditions { get; init; } = [];

    [Description("The commit that was last applied.")]
    public string? Commit { get; init; }

    [Description(RemovalStatus.FieldDescription)]
    public RemovalStatus? Removal { get; init; }

    [Description(NeededApproval.FieldDescription)]
    public NeededApproval? Approval { get; init; }
}

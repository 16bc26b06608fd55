using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Resources.Statuses;

/// <summary>
/// A status condition: one of the kstatus conditions <c>Ready</c>, <c>Reconciling</c> and <c>Stalled</c>, the condition
/// <c>Blocked</c> or <c>RetryPending</c>, or the result of a health check. Immutable. Source:
/// https://github.com/kubernetes-sigs/cli-utils/blob/master/pkg/kstatus/README.md.
/// </summary>
public sealed record Condition
{
    [ListKey, Required]
    [Description(
        "Condition type: Ready, Reconciling, Stalled, Blocked (a change is not allowed) or RetryPending (a "
            + "failed change is waiting to be retried). "
            + "A KafkaCluster also reports PartitionsHealthy, QuorumHealthy, DiskHealthy, CertificatesHealthy and "
            + "SlaHealthy."
    )]
    public required string Type { get; init; }

    [Required, AllowedValues("True", "False", "Unknown")]
    [Description("Status of the condition: True, False or Unknown.")]
    public required string Status { get; init; }

    [Required, Description("Machine-readable reason for the condition, in CamelCase.")]
    public required string Reason { get; init; }

    [Required, Description("Human-readable message that explains the condition.")]
    public required string Message { get; init; }

    [Description("Time when the condition last changed from one status to another.")]
    public DateTimeOffset? LastTransitionTime { get; init; }

    [Description("The metadata.generation that this condition is based on.")]
    public long ObservedGeneration { get; init; }

    [Description("Facts of the message that GitOpsKafka reads itself. They may change in any release.")]
    public ConditionDetails? Details { get; init; }

    /// <summary>Returns the message for a later status, in which the pods may have other problems.</summary>
    public string MessageWithoutPods() => Details?.Pods?.Summary ?? Message;
}

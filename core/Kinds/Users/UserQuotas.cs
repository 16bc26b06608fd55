using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>
/// The per-broker quotas of a user. A null quota is not set. Immutable. Source:
/// https://kafka.apache.org/documentation/#design_quotas.
/// </summary>
public sealed record UserQuotas
{
    /// <summary>The maximum of the quotas that are not byte rates.</summary>
    public const int MaxRate = 1_000_000;

    [MaxLength(32)]
    [Description("Maximum bytes per second produced to each broker, as a Kubernetes quantity such as 10Mi.")]
    public Quantity? ProducerByteRate { get; init; }

    [MaxLength(32)]
    [Description("Maximum bytes per second fetched from each broker, as a Kubernetes quantity such as 20Mi.")]
    public Quantity? ConsumerByteRate { get; init; }

    [Range(0, MaxRate)]
    [Description(
        "Maximum request handling time on each broker, as a percentage of one thread. " + "200 equals two threads."
    )]
    public double? RequestPercentage { get; init; }

    [Range(0, MaxRate), Description("Maximum number of partitions created or deleted per second.")]
    public double? ControllerMutationRate { get; init; }
}

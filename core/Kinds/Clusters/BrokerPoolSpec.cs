using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>Configures a group of brokers that differ from those in <c>spec.brokers</c>. Immutable.</summary>
public sealed record BrokerPoolSpec : NodeRole
{
    [ListKey, Required, MinLength(1), MaxLength(32)]
    [RegularExpression("^[a-z]([-a-z0-9]*[a-z0-9])?$", ErrorMessage = "must be a lowercase name such as fast")]
    [Description(
        "Name of the pool. Its pods are named <cluster>-brokers-<name>-<number>. A retained volume stores its "
            + "broker's ID, so delete the PVCs before you reuse a name with another firstId."
    )]
    public string Name { get; init; } = "";

    [Required, Range(1, 99_999)]
    [Description(
        "ID of the first broker, such as 100. The other brokers follow it, so leave room between the pools. "
            + "The IDs from 1000 to 1999 are reserved for controllers. Immutable."
    )]
    public int FirstId { get; init; }
}

using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>
/// Configures how the rack of a broker is determined. Immutable. Source:
/// https://kafka.apache.org/documentation/#basic_ops_racks.
/// </summary>
public sealed record RackAwareness
{
    [DefaultValue("topology.kubernetes.io/zone"), MinLength(1), MaxLength(317)]
    [Description("Kubernetes node label whose value is used as the rack ID.")]
    public string TopologyKey { get; init; } = "topology.kubernetes.io/zone";
}

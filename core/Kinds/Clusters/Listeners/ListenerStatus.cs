using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters.Listeners;

/// <summary>The bootstrap addresses of a listener. Immutable.</summary>
public sealed record ListenerStatus
{
    [ListKey, Required, Description("Name of the listener.")]
    public string Name { get; init; } = "";

    [Description("Value for the bootstrap.servers client property. Not set until Kubernetes assigns an address.")]
    public string? BootstrapServers { get; init; }

    [Description(
        "Why clients cannot use the listener yet, such as a route that was rejected. Absent if they can. If a "
            + "route is rejected later, the cluster stays Ready."
    )]
    public string? Message { get; init; }
}

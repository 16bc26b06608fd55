using System.ComponentModel;

namespace GitOpsKafka.Core.Kinds.Karapace;

/// <summary>The status fields that schema registries and REST proxies share. Immutable.</summary>
public abstract record HttpServiceStatus : StatelessPodsStatus
{
    [Description("Class of the existing load balancer, if it differs from spec.expose.class. Empty if it has none.")]
    public string? LoadBalancerClass { get; init; }
}

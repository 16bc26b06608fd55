using System.ComponentModel;

namespace GitOpsKafka.Core.Kinds.Clusters.Monitoring;

/// <summary>Configures what the worker measures in a cluster. No generated object depends on it. Immutable.</summary>
public sealed record MonitoringSpec
{
    [Description("Configures the canary, which produces to and consumes from every broker. Disabled by default.")]
    public CanarySpec? Canary { get; init; }

    [Description("Service level objectives, which are measured with the canary. Requires canary.enabled.")]
    public ObjectivesSpec? Objectives { get; init; }

    [Description("Configures the consumer lag metrics. Enabled by default.")]
    public ConsumerLagSpec? ConsumerLag { get; init; }
}

using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Core.Kinds.Clusters.Monitoring;

/// <summary>A resource that describes a Kafka cluster, whether or not GitOpsKafka runs that cluster.</summary>
public interface IMonitoredCluster
{
    ResourceKey Key { get; }

    /// <summary>The value of <c>spec.monitoring</c>.</summary>
    MonitoringSpec? Monitoring { get; }

    /// <summary>The ID that the brokers must report. Null or empty if no broker has responded yet.</summary>
    string? ClusterId { get; }

    /// <summary>The service levels in the status.</summary>
    SlaStatus? Sla { get; }

    /// <summary>Whether the canary may write to the cluster.</summary>
    bool AllowsCanary { get; }

    /// <summary>Returns whether a broker is expected to respond.</summary>
    bool HasReadyBroker(ObservedState observed);

    /// <param name="live">The live object from which this resource was read.</param>
    CanaryTarget ToCanaryTarget(KubeObject live, ObservedState observed);
}

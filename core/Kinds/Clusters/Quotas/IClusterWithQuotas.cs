using GitOpsKafka.Platform.Kinds.Clusters.Monitoring;

namespace GitOpsKafka.Platform.Kinds.Clusters.Quotas;

/// <summary>A cluster resource that has <c>spec.quotas</c>.</summary>
public interface IClusterWithQuotas : IMonitoredCluster
{
    IReadOnlyList<ClientQuota>? Quotas { get; }
}

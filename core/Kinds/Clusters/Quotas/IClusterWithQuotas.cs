using GitOpsKafka.Core.Kinds.Clusters.Monitoring;

namespace GitOpsKafka.Core.Kinds.Clusters.Quotas;

/// <summary>A cluster resource that has <c>spec.quotas</c>.</summary>
public interface IClusterWithQuotas : IMonitoredCluster
{
    IReadOnlyList<ClientQuota>? Quotas { get; }
}

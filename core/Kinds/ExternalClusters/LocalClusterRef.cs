using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Core.Kinds.ExternalClusters;

/// <summary>References a cluster of either kind in the same namespace. Immutable.</summary>
public sealed record LocalClusterRef : IReference
{
    [AllowedValues(KafkaCluster.KindName, ExternalKafkaCluster.KindName)]
    [Description("Either KafkaCluster or ExternalKafkaCluster. Defaults to KafkaCluster.")]
    public string? Kind { get; init; }

    [Required, MinLength(1), MaxLength(NamePatterns.MaxSubdomainLength), DnsSubdomain]
    [Description("Name of the cluster, in the same namespace.")]
    public string Name { get; init; } = "";
}

using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Core.Kinds.ExternalClusters;

/// <summary>References a cluster of either kind, which can be in another namespace. Immutable.</summary>
public sealed record ClusterRef : IReference
{
    [AllowedValues(KafkaCluster.KindName, ExternalKafkaCluster.KindName)]
    [Description("Either KafkaCluster or ExternalKafkaCluster. Defaults to KafkaCluster.")]
    public string? Kind { get; init; }

    [Required, MinLength(1), MaxLength(NamePatterns.MaxSubdomainLength), DnsSubdomain]
    [Description("Name of the cluster.")]
    public string Name { get; init; } = "";

    [MinLength(1), MaxLength(NamePatterns.MaxLabelLength), DnsLabel]
    [Description(
        "Namespace of the cluster. Defaults to the namespace of this resource. "
            + "A cluster in another namespace must list this namespace in spec.tenants."
    )]
    public string? Namespace { get; init; }

    /// <summary>Returns the key of the cluster, for the resource that has this reference.</summary>
    /// <exception cref="FormatException">The reference has not been validated, and is invalid.</exception>
    public ResourceKey KeyFor(Resource owner) =>
        ResourceKey.Of(Kind ?? KafkaCluster.KindName, Namespace ?? owner.Metadata.Namespace, Name);
}

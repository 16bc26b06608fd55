using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Platform.Connections;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.ExternalClusters;

/// <summary>A Kafka cluster that GitOpsKafka does not run. Immutable.</summary>
[Description(
    "A Kafka cluster that GitOpsKafka does not run, such as a managed service. "
        + "Deleting the resource never changes the cluster."
)]
public sealed record ExternalKafkaCluster : Resource
{
    public const string KindName = "ExternalKafkaCluster";

    [Required]
    public ExternalKafkaClusterSpec Spec { get; init; } = new();

    public ExternalKafkaClusterStatus? Status { get; init; }
}

public sealed record ExternalKafkaClusterSpec
{
    [Required, Description("How GitOpsKafka connects. The Secrets must be in the namespace of this resource.")]
    public KafkaConnectionSpec Connection { get; init; } = new();

    [MinLength(1), MaxLength(249)]
    [Description(
        "The ID that the cluster must have. Defaults to the ID that it reported at the first connection. "
            + "GitOpsKafka does not use a cluster with another ID."
    )]
    public string? ClusterId { get; init; }

    [DefaultValue(ManagementMode.Manage)]
    [Description("Either Manage, which applies the manifests, or Observe, which reports drift and writes nothing.")]
    public ManagementMode Mode { get; init; }

    [DefaultValue(KafkaProvider.Generic)]
    [Description("The service that runs the cluster. GitOpsKafka blocks the changes that it is known to reject.")]
    public KafkaProvider Provider { get; init; }

    [Description("Limits the topics and users that resources can manage. If omitted, they can manage any name.")]
    public OwnedNames? Ownership { get; init; }

    [DefaultValue(false)]
    [Description(
        "If true, deleting a KafkaTopic or KafkaUser can delete the topic or user in Kafka. "
            + "If false, only the resource is deleted."
    )]
    public bool AllowDeletion { get; init; }

    [
        MaxLength(KafkaPrincipal.MaxLength),
        RegularExpression(KafkaPrincipal.Pattern, ErrorMessage = KafkaPrincipal.PatternHint)
    ]
    [Description(
        "The principal that the brokers assign to GitOpsKafka, whose permissions it never removes. "
            + "Set it if status.principals does not list that principal."
    )]
    public string? Principal { get; init; }

    [Description(
        "Whether to block an ACL on a resource on which GitOpsKafka has no ACL of its own. With "
            + "allow.everyone.if.no.acl.found=true, such an ACL would end its access. Defaults to true for AmazonMSK "
            + "and for brokers that set that property. Set it to false if the property is false or GitOpsKafka is a "
            + "super user."
    )]
    public bool? LockoutCheck { get; init; }

    [MaxLength(Tenant.MaxCount), Description(Tenant.ListDescription)]
    public IReadOnlyList<Tenant>? Tenants { get; init; }
}

public sealed record ExternalKafkaClusterStatus : ResourceStatus
{
    [Description("The pinned ID of the cluster.")]
    public string? ClusterId { get; init; }

    [Description("Number of brokers at the last successful connection.")]
    public int? Brokers { get; init; }

    [Description("The principals that GitOpsKafka may have on the cluster, as derived from its credentials.")]
    public IReadOnlyList<string>? Principals { get; init; }

    [Description("The default of spec.lockoutCheck for this cluster.")]
    public bool? LockoutCheck { get; init; }
}

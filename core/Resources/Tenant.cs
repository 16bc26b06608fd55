using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Resources;

/// <summary>Grants other namespaces the use of a cluster, within limits. Immutable.</summary>
public sealed record Tenant
{
    /// <summary>The maximum length of <c>spec.tenants</c>.</summary>
    public const int MaxCount = 256;

    /// <summary>The description of <c>spec.tenants</c>.</summary>
    public const string ListDescription =
        "Other namespaces whose topics and users can reference this cluster, and their limits. "
        + "If omitted, only resources in the namespace of the cluster can reference it.";

    private const int MaxItems = 64;

    [Required, MinLength(1), MaxLength(MaxItems)]
    [Description("Namespaces of the tenant. They share its prefixes and limits. A namespace belongs to one tenant.")]
    public IReadOnlyList<string> Namespaces { get; init; } = [];

    [MaxLength(MaxItems)]
    [Description("Name prefixes of the topics that the tenant can manage and use in ACLs. If omitted, there are none.")]
    public IReadOnlyList<string> TopicPrefixes { get; init; } = [];

    [MaxLength(MaxItems)]
    [Description(
        "Name prefixes of further topics, on which the tenant's users can have Read, Describe and DescribeConfigs."
    )]
    public IReadOnlyList<string> ReadableTopicPrefixes { get; init; } = [];

    [MaxLength(MaxItems)]
    [Description(
        "Name prefixes of the consumer groups that the tenant can manage and use in ACLs. If omitted, there are none."
    )]
    public IReadOnlyList<string> GroupPrefixes { get; init; } = [];

    [MaxLength(MaxItems)]
    [Description("Prefixes of the transactional IDs that the tenant can use in ACLs. If omitted, there are none.")]
    public IReadOnlyList<string> TransactionalIdPrefixes { get; init; } = [];

    [MaxLength(MaxItems)]
    [Description("Name prefixes of the users that the tenant can manage. If omitted, there are none.")]
    public IReadOnlyList<string> UserPrefixes { get; init; } = [];

    [Range(1, 1_000_000)]
    [Description(
        "Maximum total of partitions of the tenant's topics, including those that stay in Kafka without a resource. "
            + "If set, each topic must set spec.partitions. Unlimited by default."
    )]
    public int? MaxPartitions { get; init; }
}

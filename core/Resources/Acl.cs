using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Resources;

/// <summary>
/// An access control rule for Kafka's authorizer. Immutable. Source:
/// https://kafka.apache.org/documentation/#security_authz.
/// </summary>
public sealed record Acl
{
    [Required, Description("The Kafka resource that the ACL applies to.")]
    public AclResource Resource { get; init; } = new();

    [Required, MinLength(1), MaxLength(16)]
    [Description(
        "Operations to allow or deny, such as Read. The valid operations depend on the resource type. "
            + "All matches every operation."
    )]
    public IReadOnlyList<AclOperation> Operations { get; init; } = [];

    [DefaultValue(AclPermission.Allow)]
    [Description("Either allow or deny. A deny ACL takes precedence over an allow ACL.")]
    public AclPermission Permission { get; init; }

    [DefaultValue("*"), MinLength(1), MaxLength(255)]
    [Description("Client IP address that the ACL applies to, or * for all addresses.")]
    public string Host { get; init; } = "*";
}

public sealed record AclResource
{
    [Required, Description("Resource type: topic, group, cluster, transactionalId, delegationToken or user.")]
    public AclResourceType Type { get; init; }

    [MinLength(1), MaxLength(1024)]
    [Description("Resource name or name prefix, or * for all names. Required for every type except cluster.")]
    public string? Name { get; init; }

    [DefaultValue(AclPatternType.Literal)]
    [Description("How the name is matched: literal for an exact match, or prefixed for a prefix match.")]
    public AclPatternType PatternType { get; init; }
}

public enum AclResourceType
{
    [JsonStringEnumMemberName("topic")]
    Topic,

    [JsonStringEnumMemberName("group")]
    Group,

    [JsonStringEnumMemberName("cluster")]
    Cluster,

    [JsonStringEnumMemberName("transactionalId")]
    TransactionalId,

    [JsonStringEnumMemberName("delegationToken")]
    DelegationToken,

    [JsonStringEnumMemberName("user")]
    User,
}

public enum AclPatternType
{
    [JsonStringEnumMemberName("literal")]
    Literal,

    [JsonStringEnumMemberName("prefixed")]
    Prefixed,
}

public enum AclPermission
{
    [JsonStringEnumMemberName("allow")]
    Allow,

    [JsonStringEnumMemberName("deny")]
    Deny,
}

/// <summary>
/// An operation that an ACL allows or denies. Source: https://kafka.apache.org/documentation/#operations_in_kafka.
/// </summary>
public enum AclOperation
{
    All,
    Read,
    Write,
    Create,
    Delete,
    Alter,
    Describe,
    ClusterAction,
    DescribeConfigs,
    AlterConfigs,
    IdempotentWrite,
    CreateTokens,
    DescribeTokens,

    /// <summary>Participation in a two-phase commit, which Kafka 3.9 does not support. Source: KIP-939.</summary>
    TwoPhaseCommit,
}

using GitOpsKafka.Queries.Lists;

namespace GitOpsKafka.Queries.Topics;

/// <summary>Who can read and write a topic. Immutable.</summary>
/// <param name="ObservedAt">When the ACLs were read from Kafka; null if they come from the manifests.</param>
/// <param name="OmitsUsers">
/// Whether the viewer may not read KafkaUsers in the namespace, so that only super users and the wildcard principal are
/// listed. It does not depend on whether any user has access.
/// </param>
/// <param name="Principals">Sorted by name, with the wildcard principal first. Empty if there is no authorizer.</param>
public sealed record TopicAccess(
    AccessMode Mode,
    AclSource Source,
    DateTimeOffset? ObservedAt,
    bool OmitsUsers,
    PagedList<PrincipalAccess> Principals
);

/// <param name="Name">The user name, or <c>*</c> for every principal that is not listed.</param>
/// <param name="User">The KafkaUser; null if there is none that the viewer may read.</param>
/// <param name="Acls">The principal's own ACLs for the topic. Those of the wildcard principal also apply.</param>
public sealed record PrincipalAccess(
    string Name,
    ResourceKey? User,
    bool IsSuperUser,
    TopicPermission Read,
    TopicPermission Write,
    ImmutableArray<string> Acls
);

public enum AccessMode
{
    /// <summary>The cluster is external, does not exist or is not visible, so its authorizer is unknown.</summary>
    Unknown,

    /// <summary>The cluster has no authorizer, so every client that can connect may read and write.</summary>
    NoAuthorizer,

    /// <summary>No ACL matches the topic and <c>allow.everyone.if.no.acl.found</c> is true.</summary>
    OpenByDefault,

    /// <summary>Like <see cref="OpenByDefault"/>, but the ACLs in Kafka are unknown, and one may match.</summary>
    PossiblyOpen,

    /// <summary>Only super users and the principals that an ACL allows have access.</summary>
    Enforced,
}

public enum AclSource
{
    Kafka,

    /// <summary>The live KafkaUsers. ACLs that were created with other tools are missing.</summary>
    Manifests,
}

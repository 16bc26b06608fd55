namespace GitOpsKafka.Core.Kinds.Clusters.Security;

/// <summary>
/// The temporary ACLs that allow everyone everything while a cluster gets its authorizer. The setting
/// <c>allow.everyone.if.no.acl.found</c> cannot do that, because the first ACL on a resource ends it. Pure.
/// </summary>
public static class OpenAcls
{
    /// <summary>The user name that matches every principal.</summary>
    public const string User = AclBinding.Wildcard;

    /// <summary>Distinguishes these ACLs from those that a person has granted to everyone.</summary>
    private static readonly AclBinding Marker = Allow(AclResourceType.Group, "gitopskafka-permissive");

    /// <summary>Kafka applies the ACLs of one request atomically.</summary>
    public static ImmutableHashSet<AclBinding> All { get; } =
    [
        Marker,
        Allow(AclResourceType.Cluster, AclBinding.ClusterName),
        Allow(AclResourceType.Topic, AclBinding.Wildcard),
        Allow(AclResourceType.Group, AclBinding.Wildcard),
        Allow(AclResourceType.TransactionalId, AclBinding.Wildcard),
    ];

    /// <summary>Returns those of a user's ACLs that are temporary.</summary>
    public static ImmutableHashSet<AclBinding> Among(string user, IEnumerable<AclBinding> acls) =>
        user == User && acls.Contains(Marker) ? All : [];

    private static AclBinding Allow(AclResourceType type, string name) =>
        new(new AclResource { Type = type, Name = name }, AclOperation.All, AclPermission.Allow, AclBinding.Wildcard);
}

using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>
/// Blocks the changes of a user that could end the access of GitOpsKafka to an external cluster. A revert in Git could
/// not repair that. Pure.
/// </summary>
internal static class LockoutGuard
{
    private const string Remedy = "make this change with another principal and the cluster's own tools";

    /// <param name="listing">Contains the wildcard principal and the users of GitOpsKafka, if lockout is checked.</param>
    public static BlockReason? Check(
        ExternalKafkaCluster cluster,
        UserListing listing,
        KafkaUser user,
        ImmutableArray<Effect> effects
    )
    {
        var alter = effects.OfType<UserEffect.AlterAcls>().SingleOrDefault();
        var isOwn = cluster.IsOwnUser(user.UserName);
        if (isOwn && CheckOwnUser(user, alter, effects) is { } problem)
            return new BlockReason(ExternalReasons.SelfLockout, problem);
        if (alter is null || !cluster.ChecksLockout())
            return null;

        // Kafka authorizes a request once, so ACLs that GitOpsKafka grants itself in the same request count.
        var ownAcls = cluster
            .OwnUsers()
            .Append(AclBinding.Wildcard)
            .SelectMany(name => listing.ViewOf(name).Acls)
            .Concat(isOwn ? alter.Added : [])
            .ToList();
        if (alter.Added.FirstOrDefault(acl => HidesResource(acl.Resource, ownAcls)) is not { } hiding)
            return null;

        return new BlockReason(
            ExternalReasons.SelfLockout,
            $"GitOpsKafka has no {NeededOperation(hiding.Resource)} ACL on "
                + $"{AclBinding.DescribeResource(hiding.Resource)}, so it would lose access with the first ACL there if "
                + $"{ExternalClusterStatus.AllowEveryoneSetting} is true; grant that ACL first, or set "
                + $"spec.lockoutCheck of {cluster.Key} to false if the property is false or GitOpsKafka is a super user"
        );
    }

    private static string? CheckOwnUser(KafkaUser user, UserEffect.AlterAcls? alter, ImmutableArray<Effect> effects)
    {
        if (user.Spec.Authentication is not null || effects.OfType<UserEffect.TakePassword>().Any())
            return $"GitOpsKafka connects as {user.UserName} and does not manage its own password; "
                + "use spec.principal instead of spec.authentication";
        if (alter?.Removed.FirstOrDefault(acl => acl.Permission == AclPermission.Allow) is { } removed)
            return $"the change removes \"{removed}\", which applies to GitOpsKafka itself; "
                + $"keep that ACL in spec.acls, or {Remedy}";
        if (alter?.Added.FirstOrDefault(acl => acl.Permission == AclPermission.Deny) is { } added)
            return $"the change adds \"{added}\", which applies to GitOpsKafka itself; {Remedy}";
        return null;
    }

    /// <summary>
    /// Returns whether an ACL on the resource leaves GitOpsKafka without access. The default of the authorizer applies
    /// only to a resource that no ACL of any principal matches.
    /// </summary>
    private static bool HidesResource(AclResource resource, List<AclBinding> ownAcls) =>
        NeededOperation(resource) is { } needed
        && !ownAcls.Exists(own =>
            own.Permission == AclPermission.Allow
            && AclRisks.Implies(own.Operation, needed)
            && AclRisks.Includes(own.Resource, resource)
        );

    /// <returns>Null if GitOpsKafka does not manage resources of this type.</returns>
    private static AclOperation? NeededOperation(AclResource resource) =>
        resource.Type switch
        {
            AclResourceType.Cluster => AclOperation.Alter,
            AclResourceType.Topic => AclOperation.AlterConfigs,
            _ => null,
        };
}

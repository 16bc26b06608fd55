using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Users.Logins;

/// <summary>Makes a full plan say which access a change of a user ends, and which access it cannot end. Pure.</summary>
internal static class Revocations
{
    /// <summary>Returns whether the user has a credential or an ACL that allows something.</summary>
    public static bool HasAccess(KafkaUser user) =>
        user.Status?.Secret is not null || user.Spec.Acls.Any(acl => acl.Permission == AclPermission.Allow);

    /// <summary>Adds the revocation that a rotation of a certificate includes, and the access that remains.</summary>
    public static Change Describe(Change change, ObservedState observed)
    {
        if (
            observed.Find(ResourceKinds.ObjectOf(change.Key)) is not { } live
            || LiveRelatedResources.Read(live) is not KafkaUser user
            || user.TryParentKey() is not { } key
            || new LiveRelatedResources(observed).Find(key) is not { } server
        )
            return change;
        var desired = change.Desired?.Value as KafkaUser;
        var replacesNow =
            desired is { Spec.Authentication.Rotation: null }
            && user.Status?.Secret is not null
            && RotationOperation.FindPending(desired, live, observed) is not null;
        var cluster = server as KafkaCluster;
        return change with { Effects = [.. change.Effects.SelectMany(DescribeEffect)] };

        IEnumerable<Effect> DescribeEffect(Effect effect) =>
            effect switch
            {
                UserEffect.GiveCredential { Type: ListenerAuthenticationType.Mtls } issue
                    when replacesNow && live.Status.HasCertificate && cluster is not null => ReplaceCertificate(
                    issue,
                    user,
                    cluster
                ),
                UserEffect.GiveCredential { Type: ListenerAuthenticationType.ScramSha512 } issue when replacesNow =>
                [
                    issue with
                    {
                        RemainingAccess = AfterPassword(cluster),
                    },
                ],
                UserEffect.TakePassword removal => [removal with { RemainingAccess = AfterPassword(cluster) }],
                UserEffect.RetireCredential retirement =>
                [
                    retirement with
                    {
                        RemainingAccess = live.Status.HasCertificate
                            ? AfterAcls(user, cluster)
                            : AfterPassword(cluster),
                    },
                ],
                UserEffect.RevokeAccess removal => [removal with { RemainingAccess = AfterDeletion(user, cluster) }],
                _ => [effect],
            };
    }

    /// <summary>
    /// Blocks the removal of a user that would keep its access on an external cluster. The users that are removed
    /// together with their cluster are released, because that ends the management of the cluster.
    /// </summary>
    public static Change BlockRemovalThatKeepsAccess(
        Change change,
        IReadOnlyList<Change> deletions,
        ObservedState observed
    )
    {
        if (
            change.Blocked is not null
            || !change.Effects.Any(effect => effect is ExternalEffect.KeepUser)
            || observed.Find(ResourceKinds.ObjectOf(change.Key)) is not { IsTerminating: false } live
            || LiveRelatedResources.Read(live) is not KafkaUser { Status.UserName: { } name } user
            || observed.Find(ResourceKinds.ObjectOf(user.ClusterKey)) is not { IsTerminating: false }
            || ServerPolicy.Of(user.ClusterKey, observed)
                is not ExternalPolicy { IsKnown: true, IsReadOnly: false } policy
            || (policy.AllowsDeletion && !policy.Provider.IgnoresAclWrites())
            || policy.CheckOwnership(user) is not null
            || policy.IsIndispensable(DestructibleType.Credential, name)
            || !HasAccess(user)
            || deletions.Any(deletion => deletion.Key == user.ClusterKey)
        )
            return change;
        var cause = policy.Provider.IgnoresAclWrites()
            ? $"{policy.Provider} manages ACLs with its own API: delete them there, and"
            : $"{user.ClusterKey} does not allow deletions:";
        var explanation =
            $"user {name} would keep its access, because {cause} commit the user "
            + "without spec.acls and spec.authentication first, or delete the resource with kubectl to leave the "
            + "user in Kafka";
        return change with { Blocked = new BlockReason(TenantAccess.AccessRemains, explanation) };
    }

    /// <summary>
    /// Git still declares a user whose namespace is misspelled, and no revert could undo its revocation. Returns why the
    /// removal needs an approval, or null if the revision has no such manifest.
    /// </summary>
    public static string? ExplainMisplaced(KafkaUser removed, Revision revision, ObservedState observed)
    {
        var misplaced = revision
            .Resources.Values.Select(desired => desired.Value)
            .OfType<KafkaUser>()
            .FirstOrDefault(user =>
                (user.Metadata.Name, user.UserName) == (removed.Metadata.Name, removed.UserName)
                && (user.ClusterKey.Kind, user.ClusterKey.Name) == (removed.ClusterKey.Kind, removed.ClusterKey.Name)
                // A user that has had access is not the result of a move.
                && observed.Find(ResourceKinds.ObjectOf(user.Key))?.Status.UserName is null
                && !IsKnown(user.ClusterKey)
            );
        return misplaced is not null && IsKnown(removed.ClusterKey)
            ? $"the user has moved to namespace {misplaced.Key.Namespace}, where {misplaced.ClusterKey} does not exist"
            : null;

        bool IsKnown(ResourceKey key) =>
            observed.Find(ResourceKinds.ObjectOf(key)) is not null
            || revision.Resources.ContainsKey(key)
            || observed.Others.Contain(key);
    }

    private static Effect[] ReplaceCertificate(UserEffect.GiveCredential issue, KafkaUser user, KafkaCluster cluster)
    {
        var remaining = RotationNames.FitsCertificateSuffix(user)
            ? AfterAcls(user, cluster)
            : "the name is too long for a new principal, so the previous certificate keeps its ACLs";
        if (remaining is not null)
            return [issue with { RemainingAccess = remaining }];
        var name = RotationNames.Active(user, user.Status?.Credentials);
        return [issue, new UserEffect.RetireCredential(user.UserName, name)];
    }

    /// <summary>A password ends every session, unless sessions never expire. Other logins lose only their ACLs.</summary>
    private static string? AfterDeletion(KafkaUser user, KafkaCluster? cluster) =>
        user.Spec.Authentication?.Type == ListenerAuthenticationType.ScramSha512 && AfterPassword(cluster) is null
            ? null
            : AfterAcls(user, cluster);

    /// <param name="cluster">Null for an external cluster.</param>
    private static string? AfterPassword(KafkaCluster? cluster)
    {
        if (cluster is null)
            return $"open connections keep working unless the brokers set {BrokerDefaults.SessionName}";
        return cluster.EffectiveNumber(BrokerDefaults.SessionName) > 0
            ? null
            : $"open connections keep working, because {BrokerDefaults.SessionName} is 0";
    }

    /// <param name="cluster">Null for an external cluster, whose authorizer is unknown.</param>
    private static string? AfterAcls(KafkaUser user, KafkaCluster? cluster)
    {
        if (cluster is null)
            return null;
        if (cluster.Spec.Authorization is not { } authorization)
            return $"{cluster.Key} has no ACLs, and Kafka cannot revoke a certificate or a token";
        return authorization.SuperUsers.Contains(user.UserName, StringComparer.Ordinal)
            ? $"{user.UserName} is a super user of {cluster.Key}"
            : null;
    }
}

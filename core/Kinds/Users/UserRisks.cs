using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Kinds.Clusters.Rules.Access;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Users.Rendering;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Core.Kinds.Users.Rules;

namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>Rates what a change of a user means for the clients of its cluster. Pure.</summary>
internal static class UserRisks
{
    public static IEnumerable<Hazard> Between(KafkaUser previous, KafkaUser user, RiskContext context)
    {
        var before = AclBinding.Of(previous).ToHashSet();
        var after = AclBinding.Of(user).ToHashSet();
        if (AclRisks.CountRestrictions(after.Except(before), before.Except(after), after) is > 0 and var count)
            yield return new Hazard(RiskClass.AccessLoss, Print.Count(count, "ACL change"));
        foreach (var hazard in RateFirstAcl(after.Except(before), user, context))
            yield return hazard;
        var status = (context.FindLive(user.Key) as KafkaUser)?.Status;
        if (RateLostCredential(previous, user, status, context.Observed) is { } loss)
            yield return loss;
        else if (
            previous.Spec.Authentication is not null
            && UserSecrets.IsUnused(user, UserSecrets.KeyOf(previous).Name)
        )
            yield return new Hazard(RiskClass.AccessLoss, $"the deletion of Secret {UserSecrets.KeyOf(previous).Name}");
        if (QuotaRisks.IsStricter(UserPlanning.ToLimits(previous.Spec.Quotas), UserPlanning.ToLimits(user.Spec.Quotas)))
            yield return QuotaRisks.LowerQuota;
    }

    /// <returns>Null if the clients can keep their credential. Only a change of its type has a result to approve.</returns>
    public static Hazard? RateLostCredential(
        KafkaUser previous,
        KafkaUser user,
        KafkaUserStatus? status,
        ObservedState observed
    ) =>
        FindLostCredential(previous, user, observed) is { } cause
            ? new Hazard(RiskClass.AccessLoss, cause)
            {
                Result = IsIssued(previous, status) ? CredentialRules.FindTypeChange(previous, user) : null,
            }
            : null;

    /// <summary>A user without a credential of its own is a principal whose clients may be running already.</summary>
    public static IEnumerable<Hazard> OfNew(KafkaUser user, RiskContext context)
    {
        if (context.FindLive(user.ClusterKey) is null && !ServerPolicy.ForKindOf(user.ClusterKey).HasOtherOwners)
            return [];
        var hazards = user.Spec.Authentication is null
            ? Between(user with { Spec = user.Spec with { Acls = [], Quotas = null } }, user, context)
            : RateFirstAcl(AclBinding.Of(user), user, context);
        return hazards.Concat(UserTakeovers.Rate(user, context));
    }

    /// <summary>Rates new quotas against those that Kafka reports.</summary>
    public static IEnumerable<Hazard> Of(Effect effect, KafkaUser user, RiskContext context) =>
        effect is UserEffect.SetQuotas quotas
        && FindView(user, context.Observed) is { } view
        && QuotaRisks.IsStricter(view.Quotas, quotas.Limits)
            ? [QuotaRisks.LowerQuota]
            : [];

    /// <returns>Null if Kafka was not observed, or has nothing for the user.</returns>
    private static UserView? FindView(KafkaUser user, ObservedState observed)
    {
        var view = UserPlanning.FindListing(user, observed)?.ViewOf(user.UserName);
        return view == UserView.None ? null : view;
    }

    /// <summary>
    /// With <c>allow.everyone.if.no.acl.found</c>, the first ACL on a resource denies it to all other principals.
    /// </summary>
    private static IEnumerable<Hazard> RateFirstAcl(IEnumerable<AclBinding> added, KafkaUser user, RiskContext context)
    {
        var resources = added.Select(acl => acl.Resource).Distinct().ToList();
        if (resources.Count == 0 || !MayAllowEveryone(context.FindLive(user.ClusterKey)))
            yield break;
        var guarded = new LiveRelatedResources(context.Observed)
            .InAllNamespaces(KafkaUser.KindName)
            .OfType<KafkaUser>()
            .Where(other => other.ClusterKey == user.ClusterKey)
            .SelectMany(AclBinding.Of)
            .Select(acl => acl.Resource)
            .ToHashSet();
        if (resources.Find(resource => !guarded.Any(other => AclRisks.Includes(other, resource))) is { } open)
        {
            var cause = $"an ACL on {AclBinding.DescribeResource(open)}, which may be open to every client today";
            yield return new Hazard(RiskClass.AccessLoss, cause);
        }
    }

    private static bool MayAllowEveryone(Resource? parent) =>
        parent switch
        {
            KafkaCluster cluster => TenantIsolationRules.AllowsEveryone(cluster),
            ExternalKafkaCluster external => external.ChecksLockout(),
            _ => false,
        };

    /// <summary>An edit with kubectl can declare a type that the user has never had, and its revert takes nothing away.</summary>
    private static bool IsIssued(KafkaUser user, KafkaUserStatus? status) =>
        user.Spec.Authentication?.Type == ListenerAuthenticationType.Mtls
            ? status?.CertificateExpiry is not null
            : status is { PasswordRevision: not null } or { Secret: not null, CertificateExpiry: null };

    private static string? FindLostCredential(KafkaUser previous, KafkaUser user, ObservedState observed)
    {
        if (previous.Spec.Authentication is not { } old)
            return null;
        if (user.Spec.Authentication is not { } authentication || authentication.Type != old.Type)
            return old.Type == ListenerAuthenticationType.Mtls
                ? "the removal of the certificate from its Secret, while copies with the user's name keep their access"
                : "the removal of the current credential";
        if (old.Rotation is not null && authentication.Rotation is null && MayUseOtherName(previous))
            return "the end of graceful rotation, which revokes a credential with another name immediately";
        // A graceful rotation has an effect of its own for the revocation.
        if (authentication.Rotation is not null)
            return null;
        var request = user.Metadata.Annotations.GetValueOrDefault(MetadataKeys.Rotate);
        var credential = authentication.Type == ListenerAuthenticationType.Mtls ? "certificate" : "password";
        if (
            request is not null
            && request != previous.Metadata.Annotations.GetValueOrDefault(MetadataKeys.Rotate)
            && !RotationOperation.HasResult(request, user, observed)
        )
            return $"a rotation of the {credential} without a grace period";
        return authentication.Password is not null && authentication.Password != old.Password
            ? "another source of the password"
            : null;
    }

    /// <summary>A plan without a cluster knows only that a password was rotated, and not which name it has now.</summary>
    private static bool MayUseOtherName(KafkaUser user) =>
        user.Status?.Credentials?.Previous is not null
        || RotationNames.Active(user, user.Status?.Credentials) == RotationNames.AlternateOf(user.UserName)
        || (
            user.Spec.Authentication?.Type == ListenerAuthenticationType.ScramSha512
            && user.Metadata.Annotations.ContainsKey(MetadataKeys.Rotate)
        );
}

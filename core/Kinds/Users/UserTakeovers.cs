using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Users.Rotations;

namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>
/// Finds what a KafkaUser would take from the clients of a principal that existed before it. Such a takeover needs an
/// approval. Pure. See decision 0021.
/// </summary>
public static class UserTakeovers
{
    /// <summary>The path of the delta by which a recreated resource inherits the principal of the deleted one.</summary>
    public const string InheritedNamePath = "status.userName";

    private const int MaxListedAcls = 3;

    /// <summary>Returns one hazard for each name that would be taken over. Empty if Kafka was not observed.</summary>
    /// <param name="applied">The status of the resource, or of the one that hands the principal over to it.</param>
    /// <param name="keepsPassword">Whether the password in Kafka is known to be the one that the user has.</param>
    public static IEnumerable<Hazard> Find(
        KafkaUser user,
        KafkaUserStatus? applied,
        ObservedState observed,
        bool keepsPassword = false
    )
    {
        var policy = ServerPolicy.Of(user.ClusterKey, observed);
        if (policy.IsReadOnly || UserPlanning.FindListing(user, observed) is not { } listing)
            yield break;

        var own = listing.ViewOf(user.UserName);
        // Only a KafkaCluster replaces the password of a deleted Secret without asking.
        var hasIssued =
            applied?.Secret is not null || (applied?.PasswordRevision is not null && !policy.HasOtherOwners);
        var losesPassword =
            own.Iterations is not null && user.Spec.Authentication is not null && !hasIssued && !keepsPassword;
        var removed = applied?.UserName is null ? FindAclChange(user, own)?.Removed ?? [] : [];
        if (losesPassword || !removed.IsEmpty)
            yield return Describe(user.UserName, losesPassword, removed);

        var recorded = RotationNames.Recorded(user.UserName, applied?.Credentials);
        foreach (var name in RotationNames.Granted(user).Remove(user.UserName).Except(recorded))
        {
            var view = listing.ViewOf(name);
            var change = view.Acls.IsEmpty ? null : FindAclChange(user, view);
            if (view.Iterations is not null || change is not null)
                yield return Describe(name, view.Iterations is not null, change?.Removed ?? []);
        }
    }

    /// <summary>Rates a manifest. Only a worker can compare a provided password with Kafka.</summary>
    internal static IEnumerable<Hazard> Rate(KafkaUser user, RiskContext context)
    {
        var applied = (context.FindLive(user.Key) as KafkaUser)?.Status;
        var isProvided = user.Spec.Authentication?.Password is not null;
        var hazards = Find(user, applied, context.Observed, keepsPassword: isProvided).ToList();
        // A resource that may not have the name must not reveal its ACLs.
        return hazards.Count > 0 && ServerPolicy.Of(user.ClusterKey, context.Observed).Admits(user, context.Observed)
            ? hazards
            : [];
    }

    /// <summary>Lets a recreated user of a KafkaCluster keep the principal of the deleted resource.</summary>
    internal static Change? Inherit(Change? change, ResourceDifference difference, KafkaUser user) =>
        change is not null
        && difference is { Live: null, IsManifestApplied: true, ObservedDeletion.AdoptedName: { } name }
        && !ServerPolicy.ForKindOf(user.ClusterKey).HasOtherOwners
            ? change with
            {
                Deltas = change.Deltas.Add(Comparison.Delta(InheritedNamePath, null, name)),
            }
            : change;

    private static UserEffect.AlterAcls? FindAclChange(KafkaUser user, UserView view) =>
        UserPlanning.PlanPermissions(user, view).OfType<UserEffect.AlterAcls>().SingleOrDefault();

    private static Hazard Describe(string name, bool losesPassword, IReadOnlyList<AclBinding> removed)
    {
        List<string> losses = losesPassword ? ["its password"] : [];
        if (removed.Count > 0)
        {
            var examples = string.Join("; ", removed.Take(MaxListedAcls));
            losses.Add(
                $"{Print.Count(removed.Count, "ACL")} ({examples}{(removed.Count > MaxListedAcls ? "; …" : "")})"
            );
        }

        var consequence = losses.Count > 0 ? $"loses {string.Join(" and ", losses)}" : "gets further ACLs";
        return new Hazard(RiskClass.AccessLoss, $"the takeover of the existing user {name}, which {consequence}")
        {
            Result = Approval.OfSetting("takeover", name),
        };
    }
}

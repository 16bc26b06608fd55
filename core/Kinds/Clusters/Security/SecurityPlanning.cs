using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Security;

/// <summary>
/// Plans a <see cref="SecurityConversion"/>. The enforcement of ACLs is a change of its own, so that the users of the
/// same commit are applied before it. Pure.
/// </summary>
public static class SecurityPlanning
{
    /// <summary>The target of the <see cref="FinalizationOperation"/>.</summary>
    public const string Target = "authorization";

    private const string PhasePath = "status.security.phase";

    /// <param name="cluster">The desired cluster with its layout.</param>
    /// <returns>Null if no conversion is in progress, or if only the enforcement remains.</returns>
    internal static ClusterEffect.ConvertSecurity? Plan(KafkaCluster cluster) =>
        cluster.Layout.Security is { AwaitsEnforcement: false } conversion ? ToEffect(cluster, conversion) : null;

    /// <returns>Null unless the nodes have their final configuration and no other change is being continued.</returns>
    internal static Change? PlanEnforcement(ResourceDifference difference, KafkaCluster cluster, ObservedState observed)
    {
        if (difference.Live is not { } live || cluster.Layout.Security is not { AwaitsEnforcement: true } conversion)
            return null;
        var id = Planner.Hash(["enforce", $"{cluster.Key}", live.Uid, $"{conversion.Record.Since:O}"]);
        var delta = Comparison.Delta(PhasePath, $"{conversion.Phase}", $"{conversion.Target}");
        var effect = ToEffect(cluster, conversion);
        var enforcement = FixedChanges.ForFinalization(difference, cluster, observed, id, delta, effect);
        const string Reason =
            "every client may still do everything, because spec.authorization.permissiveUntilApproved is true; "
            + "the worker enforces the ACLs when you remove that field or approve the enforcement";
        return enforcement is not null && conversion.NeedsApproval
            ? FinalizationOperation.AwaitApproval(enforcement, Target, Reason)
            : enforcement;
    }

    /// <summary>Holds an enforcement while a user of its cluster may lack its ACLs.</summary>
    /// <param name="changes">The changes of the resources in the revision, in the order of their kinds.</param>
    internal static Change AwaitUsers(Change change, IReadOnlyList<Change> changes, ObservedState observed)
    {
        if (change is not { Blocked: null, Effects: [ClusterEffect.ConvertSecurity { IsEnforcement: true }, ..] })
            return change;
        var type = ResourceKinds.All.Single(kind => kind.Deletion.Destroys == DestructibleType.Credential).Type;
        var unready = observed
            .OfType(type)
            .Values.Where(user => !user.IsTerminating && !(user.IsStatusCurrent && user.IsConditionTrue("Ready")));
        var pending = changes
            .Select(other => other.Desired?.Manifest)
            .OfType<KubeObject>()
            .Concat(unready)
            .Where(user => user.Key.Type == type && ResourceKinds.ParentOf(user) == change.Key)
            .Where(user => user.At("spec", "acls").Items().Any())
            .MinBy(user => user.Key);
        if (pending is null)
            return change;
        var message =
            $"every client may still do everything, because {ResourceKinds.ResourceOf(pending.Key)} may lack its ACLs; "
            + "if that user has failed, fix or remove it";
        return change with { Blocked = new BlockReason(OrderingBlocks.UserChangePending, message) };
    }

    /// <summary>Holds a change of ACLs while its cluster enforces them, although the commit turns authorization off.</summary>
    /// <inheritdoc cref="AwaitUsers" path="/param"/>
    internal static Change AwaitOpenAcls(
        Change change,
        ResourceKey cluster,
        IReadOnlyList<Change> changes,
        ObservedState observed
    )
    {
        var ofCluster = changes
            .TakeWhile(other => ResourceKinds.Rank(other.Key.Kind) <= ResourceKinds.Rank(cluster.Kind))
            .FirstOrDefault(other => other.Key == cluster);
        if (change.Blocked is not null || ofCluster?.Desired?.Value is not KafkaCluster desired)
            return change;
        var isEnforcing = SecurityConversion.Of(desired, observed) is { } conversion
            ? conversion is { Phase: SecurityPhase.Enforced, Next: not null }
            : ofCluster.Blocked?.Code == SecurityGuard.Code && desired.Spec.Authorization is null;
        if (!isEnforcing)
            return change;
        var message = $"{cluster} would deny this user until it stops enforcing ACLs; this change follows then";
        return change with { Blocked = new BlockReason(OrderingBlocks.ParentChangePending, message) };
    }

    internal static bool IsAwaitingApproval(KubeObject live, ObservedState observed) =>
        ReadableClusters.TryRead(live) is { } cluster
        && SecurityConversion.Of(cluster, observed) is { AwaitsEnforcement: true, NeedsApproval: true };

    private static ClusterEffect.ConvertSecurity ToEffect(KafkaCluster cluster, SecurityConversion conversion)
    {
        var identity = new ClusterIdentity(cluster, "");
        return new(conversion)
        {
            Pods = [.. identity.Roles.SelectMany(PodsOf)],
            VoterPods = [.. identity.Roles.Where(role => role.IsVoter).SelectMany(PodsOf)],
        };

        static IEnumerable<string> PodsOf(NodeRoleView role) => role.DesiredOrdinals.Select(role.PodName);
    }
}

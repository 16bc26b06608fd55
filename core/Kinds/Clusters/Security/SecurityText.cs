using static GitOpsKafka.Core.Kinds.Clusters.Security.SecurityPhase;

namespace GitOpsKafka.Core.Kinds.Clusters.Security;

/// <summary>Lists what remains of a <see cref="SecurityConversion"/>, for plans and the audit log. Pure.</summary>
internal static class SecurityText
{
    private static string GoalOf(SecurityPhase target) =>
        target switch
        {
            Plaintext => "convert the cluster to plaintext between its nodes",
            InternalTls => "convert the cluster to internal TLS without ACLs",
            _ => "convert the cluster to internal TLS with ACLs",
        };

    public static string Of(ClusterEffect.ConvertSecurity effect)
    {
        if (effect.IsEnforcement)
            return "enforce the ACLs, which denies every client that has none";
        var steps = StepsOf(effect)
            .Select(step =>
                step.Pods.IsEmpty ? $"{step.Phase}" : $"{step.Phase} ({Print.Count(step.Pods.Length, "restart")})"
            );
        var text = $"{GoalOf(effect.Conversion.Target)} in the phases {string.Join(", ", steps)}";
        if (effect.Conversion.MovesPorts)
            text += "; backups, restores and the canary follow the ports between the nodes";
        if (effect.Conversion is { Phase: >= Permissive, Target: < Permissive })
            text += "; every client may do everything from the first phase, which lasts until all ACLs are removed";
        if (effect.Conversion.Target != Enforced)
            return $"{text}; a revert rolls back from any phase";
        var end = effect.Conversion.NeedsApproval ? " and an approval" : "";
        return $"{text}; a revert rolls back from any phase, and every client may do everything until the users' ACLs"
            + $"{end} are in place";
    }

    /// <summary>Returns a pod for each restart of the later phases. The current phase has its own effect.</summary>
    public static IEnumerable<string> ListLaterRestarts(ClusterEffect.ConvertSecurity effect) =>
        StepsOf(effect).Skip(1).SelectMany(step => step.Pods);

    private static IEnumerable<Step> StepsOf(ClusterEffect.ConvertSecurity effect)
    {
        var previous = effect.Conversion.Record.Previous;
        foreach (var phase in effect.Conversion.RemainingPhases())
        {
            var (lower, higher) = previous < phase ? (previous, phase) : (phase, previous);
            yield return new Step(
                phase,
                (lower, higher) switch
                {
                    (InternalTls, StartingAuthorizer) => effect.VoterPods,
                    (StartingAuthorizer, AllowingEveryone) or (_, Enforced) => [],
                    _ => effect.Pods,
                }
            );
            previous = phase;
        }
    }

    private sealed record Step(SecurityPhase Phase, ImmutableArray<string> Pods);
}

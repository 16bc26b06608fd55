using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Status.Checks;

/// <summary>
/// Checks that the metadata quorum of a cluster, which consists of KRaft voters or ZooKeeper servers, can tolerate the
/// loss of a member. Pure.
/// </summary>
internal static class QuorumCheck
{
    public const string Type = "QuorumHealthy";

    private const string MajorityLost = nameof(MajorityLost);

    /// <summary>A voter that is down for longer is an outage, even during a change.</summary>
    private static readonly TimeSpan MaxRestartTime = TimeSpan.FromMinutes(5);

    /// <summary>Evaluates the check.</summary>
    /// <param name="nodes">
    /// The nodes as Kubernetes reports them. A ZooKeeper server is ready only while it is part of a quorum.
    /// </param>
    /// <returns>
    /// Null if the state cannot be determined. This includes a cluster that is starting, because it has not had a
    /// majority to lose.
    /// </returns>
    public static CheckResult? Evaluate(
        ClusterIdentity identity,
        ClusterNodes nodes,
        KafkaHealthView? view,
        HealthThresholds thresholds
    )
    {
        var (voters, isServing) = (nodes.Voters, nodes.Roles[^1].Ready > 0);
        // During a migration, the cluster depends on both the ZooKeeper servers and the controllers.
        if (!voters.IsZooKeeper && nodes.Ensemble is { } ensemble && ensemble.Ready < ensemble.Desired)
            return Evaluate(ensemble);
        return !voters.IsZooKeeper && view?.Quorum is Observed<QuorumView>.Known known
                ? Evaluate(identity, known.Value, thresholds)
            : isServing && voters.Ready <= voters.Desired / 2
                ? CheckResult.Unhealthy(
                    Type,
                    MajorityLost,
                    $"{voters.Ready} of {voters.Desired} voters are ready, which is not a majority; "
                        + $"waiting for {string.Join(", ", voters.Unready)}"
                )
            : voters.IsZooKeeper && (isServing || voters.Ready == voters.Desired) ? Evaluate(voters)
            : view?.Quorum is Observed<QuorumView>.Unknown unknown
                ? CheckResult.Unknown(
                    Type,
                    "QuorumSilent",
                    $"{unknown.Reason}; if this persists and most controllers have lost their volumes, "
                        + "recover the quorum manually "
                        + "(see 'gitopskafka docs guides/node-maintenance.md#controller-recovery')"
                )
            : null;
    }

    /// <summary>A quorum of one or two voters has no majority during any restart, which is no alarm.</summary>
    public static CheckResult? AllowForRestart(
        CheckResult? result,
        KafkaCluster cluster,
        ClusterNodes nodes,
        DateTimeOffset now
    )
    {
        var voters = nodes.Voters;
        if (result?.Reason is not (MajorityLost or "NoLeader") || voters.Desired > 2 || voters.Unready is not [var pod])
            return result;
        var conditions = cluster.Status?.Conditions ?? [];
        var isChanging = conditions.Any(condition => condition is { Type: "Reconciling", Reason: "Progressing" });
        var isFailing = nodes.Nodes.Any(node => node.Pod.Name == pod && node.Pod.IsFailing);
        var last = conditions.FirstOrDefault(condition => condition.Type == Type);
        var isOutage =
            last?.Reason is MajorityLost or "NoLeader"
            || (last?.Reason == ClusterChecks.VoterRestarting && now - last.LastTransitionTime > MaxRestartTime);
        return isChanging && !isFailing && !isOutage
            ? CheckResult.Unknown(
                Type,
                ClusterChecks.VoterRestarting,
                $"{pod} is restarting, and the quorum has no majority without it"
            )
            : result;
    }

    private static CheckResult Evaluate(ClusterIdentity identity, QuorumView quorum, HealthThresholds thresholds)
    {
        if (quorum.Leader is not { } leader)
            return CheckResult.Unhealthy(
                Type,
                "NoLeader",
                "the quorum has no leader, so the cluster metadata cannot change"
            );
        var lagging = quorum
            .Voters.Where(voter => voter.SinceCaughtUp is null || voter.SinceCaughtUp > thresholds.MaxVoterLag)
            .Select(voter => identity.PodOf(voter.Id))
            .ToList();
        return lagging.Count == 0
            ? CheckResult.Healthy(
                Type,
                "VotersFollow",
                $"all {quorum.Voters.Length} voters are caught up with the leader {identity.PodOf(leader)}"
            )
            : CheckResult.Unhealthy(
                Type,
                "VotersLag",
                $"{lagging.Count} of {quorum.Voters.Length} voters are more than "
                    + $"{thresholds.MaxVoterLag.TotalSeconds:0} s behind {identity.PodOf(leader)}: "
                    + $"{string.Join(", ", lagging)}"
            );
    }

    private static CheckResult Evaluate(RoleNodes servers) =>
        servers.Ready == servers.Desired
            ? CheckResult.Healthy(Type, "VotersFollow", $"all {servers.Desired} servers are part of the quorum")
            : CheckResult.Unhealthy(
                Type,
                "VotersMissing",
                $"{servers.Ready} of {servers.Desired} servers are part of the quorum; "
                    + $"waiting for {string.Join(", ", servers.Unready)}"
            );
}

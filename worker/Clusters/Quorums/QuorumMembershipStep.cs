using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Worker.Clusters.Upgrades;
using GitOpsKafka.Worker.Deletions;

namespace GitOpsKafka.Worker.Clusters.Quorums;

/// <summary>
/// Adds new controllers as voters, one at a time after they have caught up, and removes voters before their controllers
/// are deleted. It queries Kafka for the voters in every pass, so it can be killed and restarted at any point.
/// </summary>
internal sealed class QuorumMembershipStep(
    IKafkaAdminProvider kafka,
    MetadataFactsCache metadataCache,
    VoterWriter voterWriter,
    WriteGate gate,
    TimeProvider time
) : IClusterStep
{
    /// <summary>After this time, no earlier request to add a voter is still on its way.</summary>
    private static readonly TimeSpan SettleDelay = TimeSpan.FromMinutes(1);

    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.Change?.Effects.Any(effect => QuorumGrowth.MustDefer(effect, run.Cluster, run.Observed)) == true)
            return new ClusterStepResult.Wait(QuorumGrowth.WaitReason);
        var cluster = ClusterLayout.AddTo(run.Cluster, run.Observed);
        var isHeld =
            run.Change?.Effects.Any(effect =>
                VoterChange.MustDefer(effect, cluster, run.Observed, run.AreExtraVotersRemoved)
                || (
                    !run.AreExtraVotersRemoved
                    && (
                        effect is ClusterEffect.SplitNodes { IsRollback: true }
                        || VoterChange.EndsCombinedNodes(effect, cluster)
                    )
                )
            ) == true;
        if (!isHeld && run.FindEffect<ClusterEffect.ChangeVoters>() is null)
            return new ClusterStepResult.Continue();
        ClusterStepResult result;
        try
        {
            // This also runs between restarts. The other controllers cannot restart safely until a controller that lost
            // its volume is a voter again.
            result = await ReconcileAsync(run, isHeld, cancellationToken);
        }
        catch (ServerApiException exception)
        {
            // This includes a rejection. The next pass observes whether the voter was already added or removed.
            result = new ClusterStepResult.Wait($"Kafka to respond ({exception.Message})");
        }

        // While nodes are starting or must restart, let the rolling restart report what the change is waiting for.
        return
            result is ClusterStepResult.Wait
            && !isHeld
            && (run.FindEffect<ClusterEffect.RestartNodes>() is not null || !run.Nodes.IsSettled)
            ? new ClusterStepResult.Continue()
            : result;
    }

    /// <summary>Combined nodes keep their votes until every broker has restarted with the addresses of the controllers.</summary>
    private static bool MustKeepVotes(ClusterRun run) =>
        run.FindEffect<ClusterEffect.SplitNodes>() is { IsRollback: false }
        && (run.FindEffect<ClusterEffect.RestartNodes>() is not null || !run.Nodes.IsSettled);

    private async Task<ClusterStepResult> ReconcileAsync(
        ClusterRun run,
        bool isHeld,
        CancellationToken cancellationToken
    )
    {
        var observed = run.Observed;
        var live = run.Live!;
        var quorum = await kafka.For(run.Cluster.Key).DescribeQuorumAsync(cancellationToken);
        metadataCache.Set(live.Uid, quorum);
        var cluster = ClusterLayout.AddTo(run.Cluster, observed);
        var decision = MustKeepVotes(run)
            ? VoterDecision.NextRepair(cluster, quorum)
            : VoterDecision.Next(cluster, quorum);
        if (NodeSplit.IsPointOfNoReturn(decision, cluster, quorum))
        {
            // Git may have reverted the split since it was requested, and a voter may fail during the confirmation.
            await gate.RequireAsync(EffectClass.Irreversible, cancellationToken);
            quorum = await kafka.For(run.Cluster.Key).DescribeQuorumAsync(cancellationToken);
            decision = VoterDecision.Next(cluster, quorum);
        }

        if (decision is VoterAction.Done && MustKeepVotes(run))
            return new ClusterStepResult.Wait("the brokers to restart with the addresses of the controllers");
        run.VotersDoneAt = decision is VoterAction.Done ? run.VotersDoneAt ?? time.GetTimestamp() : null;
        if (await voterWriter.WriteAsync(run.Cluster, live, observed, decision, cancellationToken) is { } description)
        {
            run.CompletedSteps.Add(description);
            return new ClusterStepResult.Replan();
        }

        switch (decision)
        {
            case VoterAction.Remove remove:
                return new ClusterStepResult.Wait($"a dynamic quorum, which is required to remove voter {remove.Pod}");
            case VoterAction.Wait wait:
                return new ClusterStepResult.Wait(wait.Reason) { Progress = wait.Reason };
            // If a second voter were added late and then stopped, the quorum would have no majority.
            case VoterAction.Done
                when isHeld && quorum.Voters.Length == 1 && time.GetElapsedTime(run.VotersDoneAt!.Value) < SettleDelay:
                return new ClusterStepResult.Wait("the quorum to stay at one voter for a minute");
            case VoterAction.Done when !run.AreExtraVotersRemoved:
                run.AreExtraVotersRemoved = true;
                return new ClusterStepResult.Replan();
            default:
                return new ClusterStepResult.Wait("the status to report the voters");
        }
    }
}

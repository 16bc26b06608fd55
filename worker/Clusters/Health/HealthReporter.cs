using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Status.Checks;

namespace GitOpsKafka.Worker.Clusters.Health;

/// <summary>
/// Reports changes in the health of a cluster in the log and as Kubernetes events, and passes the current health to the
/// status. All workers check the health, but only the worker that owns the cluster reports it. Thread-safe.
/// </summary>
internal sealed class HealthReporter(
    WorkerAssignment assignment,
    HealthResultCache resultCache,
    KubernetesEventRecorder events,
    TimeProvider time,
    ILogger<HealthReporter> logger
)
{
    /// <param name="live">The live KafkaCluster. Its status holds the results from before this process started.</param>
    public async Task ReportAsync(
        KubeObject live,
        ImmutableArray<CheckResult> results,
        CancellationToken cancellationToken
    )
    {
        var key = ResourceKinds.ResourceOf(live.Key);
        if (!assignment.Owns(key))
        {
            // The owner may crash before it reports this result. The next owner must then compare with the status that
            // the previous owner wrote.
            resultCache.Remove(live.Uid);
            return;
        }

        foreach (var transition in CheckTransitions.Between(PreviousConditions(live), results))
        {
            logger.HealthChanged(key, transition.Type, transition.Status, transition.Reason, transition.Message);
            await events.RecordAsync(
                live,
                transition.Reason,
                $"{transition.Type}: {transition.Message}",
                isWarning: transition.Status != "True" && transition.Reason != ClusterChecks.VoterRestarting,
                cancellationToken
            );
        }

        resultCache.Set(live.Uid, results);
    }

    private IReadOnlyList<Condition> PreviousConditions(KubeObject live)
    {
        var liveConditions = ReadableClusters.Read(live).Status?.Conditions ?? [];
        return
        [
            .. Conditions.Next(
                liveConditions,
                resultCache.Get(live.Uid),
                ClusterChecks.Types,
                live.Generation,
                time.GetUtcNow()
            ),
        ];
    }
}

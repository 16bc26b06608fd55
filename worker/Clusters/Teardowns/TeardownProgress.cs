using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;

namespace GitOpsKafka.Worker.Clusters.Teardowns;

/// <summary>
/// Checks whether a deleted cluster still exists, and reports the progress in the audit log. It does not matter which
/// worker performs the teardown. Thread-safe.
/// </summary>
internal sealed class TeardownProgress(ClusterReader observer, OutcomeReporter reporter)
{
    /// <summary>
    /// The maximum time without progress. A node may use its whole grace period, and a volume may take longer.
    /// </summary>
    private static readonly TimeSpan ProgressTimeout = TimeSpan.FromMinutes(15);

    public async Task<StepResult> CheckAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        var observed = await observer.ObserveClusterAsync(run.Resource.Key, cancellationToken);
        if (observed.Find(run.Resource.Key) is not { } live || live.Uid != run.Live.Uid)
            return run.Complete();
        // The teardown cannot start until a user fixes the resource, as its status explains. Waiting for that would
        // block the offset.
        if (!ReadableClusters.Contains(live))
            return new Outcome.Failed(
                "Unreadable",
                "the live resource does not match the KafkaCluster schema, so its generated objects are "
                    + "unknown; fix its spec with kubectl to start the teardown",
                IsRetried: false
            );
        var teardown = Teardown.Of(live, observed);
        if (teardown.Stage == TeardownStage.Held)
            return new Outcome.Failed("DeletionProtected", teardown.Description, IsRetried: false);
        var progress = run.ProgressOf($"tear down {teardown.Stage}", teardown.Deleted, teardown.Total);
        if (run.LastProgress != teardown.Description)
            await reporter.ReportProgressAsync(live: null, [progress], teardown.Description, cancellationToken);
        run.LastProgress = teardown.Description;
        var deadline = new RolloutDeadline(ProgressTimeout) { Blocker = DescribeBlocker(live, teardown) };
        return StepResult.Requeue.ForRollout(teardown.Description, progress: teardown.Description, deadline);
    }

    /// <summary>
    /// Describes what delays the deletion. After the teardown is complete, only other controllers' finalizers can do
    /// so.
    /// </summary>
    private static string DescribeBlocker(KubeObject live, Teardown teardown) =>
        teardown.Stage == TeardownStage.Done
            ? "held by finalizers "
                + $"{string.Join(", ", live.FinalizersWithout("").Select(name => name!.GetValue<string>()))}"
            : teardown.Description;
}

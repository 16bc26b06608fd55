using GitOpsKafka.Clients.Observers.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Worker.LogLevels;

namespace GitOpsKafka.Worker.Clusters.Nodes;

/// <summary>Sets the log levels of running nodes. A node that fails delays only the end of the change.</summary>
internal sealed class LogLevelStep(IKafkaAdminProvider kafka, LogLevelObserver observer, LogLevelRecorder recorder)
    : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        var change = run.Change;
        var waits = run.RepairWaits.Count;
        if (!run.AreLogLevelsCompared && run.Requests<SetLogLevels>())
        {
            try
            {
                var view = await observer.PreviewAsync(run.Cluster.Key, run.Observed, cancellationToken);
                change = run.Plan(run.Observed.WithView(run.Cluster.Key, view));
            }
            catch (ServerApiException failure)
            {
                run.RepairWaits.Add($"the nodes to report their log levels ({failure.Message})");
            }
        }

        var effects = (change?.Effects ?? []).OfType<SetLogLevels>().ToList();
        var confirmed = new List<PodLogLevels>();
        foreach (var effect in effects)
            confirmed.AddRange(await ApplyAsync(run, effect, cancellationToken));
        await recorder.CompleteAsync(run.Live, confirmed, run.Observed, cancellationToken);
        if (run.RepairWaits.Count > waits)
            return new ClusterStepResult.Continue();
        run.AreLogLevelsCompared = true;
        if (effects.Count == 0)
            return new ClusterStepResult.Continue();
        return run.DetectRevertedWrites(effects) is { } reverted
            ? new ClusterStepResult.Wait(reverted)
            : new ClusterStepResult.Replan();
    }

    /// <returns>The pods that have confirmed their levels.</returns>
    private async Task<List<PodLogLevels>> ApplyAsync(
        ClusterRun run,
        SetLogLevels effect,
        CancellationToken cancellationToken
    )
    {
        var nodes = NodeLogLevels.Of(run.Cluster, run.Observed).ToDictionary(node => node.Desired.Pod.Key);
        var done = new List<PodLogLevels>();
        foreach (var pod in effect.Pods.Where(pod => pod.IsDue || run.MayRevert(effect)))
        {
            try
            {
                await SetLevelsAsync(kafka.For(run.Cluster.Key), nodes[pod.Pod.Key], cancellationToken);
                done.Add(pod);
            }
            catch (ServerApiException failure)
            {
                await recorder.ReportAsync(run.Live, failure, cancellationToken);
                run.RepairWaits.Add($"{pod.Pod.Key.Name} to accept its log levels ({failure.Message})");
            }
        }

        if (done.Count > 0)
            run.RecordOnce(effect with { Pods = [.. done] });
        return done;
    }

    private static async Task SetLevelsAsync(IKafkaAdmin admin, NodeLogLevels node, CancellationToken cancellationToken)
    {
        // A new level also reaches the loggers that inherit it, so each nested declaration may need another round.
        for (var round = 0; round < node.Desired.Levels.Length + 2; round++)
        {
            var changes = node.NextChanges(await admin.DescribeLoggersAsync(node.Node, cancellationToken));
            if (changes.Count == 0)
                return;
            await admin.SetLoggersAsync(node.Node, changes, cancellationToken);
        }
    }
}

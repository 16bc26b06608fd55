using GitOpsKafka.Controllers.LogLevels;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Controllers.Writes;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters.Nodes;

/// <summary>
/// Gives running brokers and controllers the log levels of their spec. It repeats that every minute, because a node
/// creates loggers on demand, and those inherit from the file that it started with.
/// </summary>
internal sealed class NodeLogLevelLoop(IKafkaAdminProvider kafka, LogLevelRecorder recorder) : ClusterLoop
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    public override LoopSettings Settings { get; } =
        new("set the log levels of", ResourceKinds.Clusters) { Debounce = TimeSpan.FromSeconds(1) };

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var nodes = NodeLogLevels.Of(ReadableClusters.Read(item.Live), item.Observed).ToList();
        if (nodes.Count == 0)
            return LoopResult.Done;
        using var writes = WriteScope.Begin(item.Resource);
        var result = LoopResult.After(Interval);
        foreach (var node in nodes)
        {
            await recorder.BeginAsync(node.Desired, cancellationToken);
            if (!node.Desired.IsRunning)
                continue;
            try
            {
                await SetLevelsAsync(kafka.For(item.Resource), node, cancellationToken);
                await recorder.CompleteAsync(node.Desired, cancellationToken);
            }
            catch (ServerApiException failure)
            {
                await recorder.ReportAsync(item.Live, failure, cancellationToken);
                result = LoopResult.Retry;
            }
        }

        return result;
    }

    private static async Task SetLevelsAsync(IKafkaAdmin admin, NodeLogLevels node, CancellationToken cancellationToken)
    {
        // The first round may set only the root.
        for (var round = 0; round < 2; round++)
        {
            var changes = node.NextChanges(await admin.DescribeLoggersAsync(node.Node, cancellationToken));
            if (changes.Count == 0)
                return;
            await admin.SetLoggersAsync(node.Node, changes, cancellationToken);
        }
    }
}

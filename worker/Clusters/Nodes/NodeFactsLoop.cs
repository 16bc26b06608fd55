using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Worker.Clusters.Certificates;

namespace GitOpsKafka.Worker.Clusters.Nodes;

/// <summary>
/// Annotates broker pods with the rack and external addresses, which are known only after scheduling. The containers
/// wait for these values, so the loop sets them immediately, regardless of what created the pod. It also records for
/// the controllers that their quorum has formed, which they need only after the loss of a volume.
/// </summary>
internal sealed class NodeFactsLoop(
    NodeFactsWriter writer,
    CertificateReconciler certificates,
    KubernetesEventRecorder events,
    TimeProvider time,
    ILogger<NodeFactsLoop> logger
) : ClusterLoop
{
    private readonly FailureLog _podFailures = new("set the rack and addresses needed to start", time, logger);
    private readonly FailureLog _markerFailures = new("record the formed quorum in", time, logger);

    private readonly MessageDeduplicator _missingRacks = new(time);

    private readonly MessageDeduplicator _pendingAddresses = new(time);

    public override LoopSettings Settings { get; } =
        new("prepare the pods of", ResourceKinds.Clusters)
        {
            RunsOnEveryWorker = true,
            Watches = WatchCaches.IsWorkloadType,
        };

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var (cluster, observed) = (item.Live, item.Observed);
        var kafkaCluster = ReadableClusters.Read(cluster);
        var missing = MissingPodAnnotations.Of(kafkaCluster, observed).ToList();
        // Update the certificates first. The kubelet refreshes mounted Secrets when the pod changes, so the node starts
        // with a certificate that includes its addresses.
        if (missing.Exists(pod => pod.Advertised is not null))
            await certificates.ReconcileAsync(kafkaCluster, generation: null, observed, served: [], cancellationToken);
        var isWritten = true;
        foreach (var pod in missing)
            isWritten &= await TryWriteAsync(pod.Pod, () => WriteAsync(cluster, pod, cancellationToken), _podFailures);
        if (FormedQuorum.CreateMarker(kafkaCluster, cluster, observed) is { } formed)
            isWritten &= await TryWriteAsync(
                formed,
                () => RecordFormedQuorumAsync(formed, cancellationToken),
                _markerFailures
            );
        foreach (
            var pending in PendingAddresses
                .Of(kafkaCluster, observed)
                .Where(pending => _pendingAddresses.IsNew(pending.Pod, pending.Services))
        )
            await events.RecordAsync(
                cluster,
                "AddressPending",
                $"{pending.Pod.Key.Name} is waiting for the load balancer to assign an address to Service "
                    + $"{pending.Services}",
                isWarning: false,
                cancellationToken
            );
        return isWritten ? LoopResult.Done : LoopResult.Retry;
    }

    private async Task<bool> WriteAsync(
        KubeObject cluster,
        MissingPodAnnotations missing,
        CancellationToken cancellationToken
    )
    {
        var isWritten = await writer.WriteAsync(missing, cancellationToken);
        if (isWritten)
            _missingRacks.Clear(missing.Pod);
        else if (_missingRacks.IsNew(missing.Pod, $"{missing.NodeName} {missing.TopologyKey}"))
        {
            logger.NodeHasNoRack(missing.Pod.Key.ToString(), missing.NodeName, missing.TopologyKey!);
            await events.RecordAsync(
                cluster,
                "NodeHasNoRack",
                $"{missing.Pod.Key.Name} is waiting for its rack, because node {missing.NodeName} has no "
                    + $"label {missing.TopologyKey}; set the label or remove spec.rack",
                isWarning: true,
                cancellationToken
            );
        }

        return isWritten;
    }

    private async Task<bool> RecordFormedQuorumAsync(KubeObject formed, CancellationToken cancellationToken)
    {
        await writer.RecordFormedQuorumAsync(formed, cancellationToken);
        return true;
    }

    /// <returns>The result of the write; false if the request to Kubernetes failed.</returns>
    private static async Task<bool> TryWriteAsync(KubeObject target, Func<Task<bool>> write, FailureLog failures)
    {
        try
        {
            var isWritten = await write();
            failures.Clear(target.Key);
            return isWritten;
        }
        catch (KubernetesApiException exception)
        {
            failures.Report(target.Key, exception);
            return false;
        }
    }
}

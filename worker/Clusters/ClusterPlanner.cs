using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Worker.Clusters.Scaling;

namespace GitOpsKafka.Worker.Clusters;

/// <summary>Observes a cluster and plans the remaining change. Thread-safe.</summary>
internal sealed class ClusterPlanner(ClusterReader observer, TrafficHistory traffic, WorkerImageReader images)
{
    public async Task<ClusterSnapshot> ObserveAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        var key = run.Desired.Manifest.Key;
        var observed = await observer.ObserveWithOperationsAsync(
            key,
            run.LastSnapshot?.Observed.Find(key) ?? run.Resource.Live,
            cancellationToken
        );
        var snapshot = CreateSnapshot(run, await images.AddToAsync(observed, cancellationToken));
        var moves = snapshot.FindEffect<ClusterEffect.MovePartitions>();
        // A run may outlast a rebalance request by days. The next request must measure the write rates again.
        if (moves is not { Scaling: null, Request.IsRebalance: true })
            run.WriteMeter = new WriteRateMeter();
        // A worker that has taken over has no rates. It must not measure only the writes, which may undo the moves.
        else if (moves.Reason is not null)
            run.WriteMeter.Adopt(() => traffic.RatesOf(snapshot.Observed.Find(run.Desired.Manifest.Key)!.Uid));
        // Query the replica placement only if partitions must move.
        if (snapshot.Change?.Effects.Any(ClusterEffect.NeedsPlacement) == true)
            snapshot = CreateSnapshot(
                run,
                await observer.WithPlacementIfKnownAsync(
                    snapshot.Observed,
                    run.Cluster.Key,
                    run.WriteMeter.Rates,
                    cancellationToken
                )
            );
        return snapshot.FindEffect<ClusterEffect.ExpandVolumes>() is { } expansion
            ? CreateSnapshot(
                run,
                await observer.WithStorageClassesAsync(snapshot.Observed, expansion, cancellationToken)
            )
            : snapshot;
    }

    /// <summary>Adds the configuration of the running brokers to the run's observation and plans again.</summary>
    /// <exception cref="ServerApiException">The request to Kafka failed.</exception>
    public async Task<ClusterSnapshot> WithSettingsAsync(ClusterRun run, CancellationToken cancellationToken) =>
        CreateSnapshot(run, await observer.WithSettingsAsync(run.Observed, run.Cluster.Key, cancellationToken));

    private static ClusterSnapshot CreateSnapshot(ClusterRun run, ObservedState observed)
    {
        var change = run.Plan(observed);
        run.KeepBrokersOf(change);
        return new(change, ClusterNodes.Of(run.Cluster, observed), observed);
    }
}

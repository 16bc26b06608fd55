using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Worker.Clusters.Quorums;

/// <summary>
/// Adds controllers that are missing from the quorum as voters, independently of any change. A change may be blocked
/// for days, and a quorum with a missing voter cannot tolerate another failure. Thread-safe.
/// </summary>
internal sealed class VoterRestorer(
    WorkerAssignment assignment,
    UncachedObserver observer,
    VoterWriter voterWriter,
    TimeProvider time,
    ILogger<VoterRestorer> logger
)
{
    private readonly FailureLog _failures = new("restore a voter of", time, logger);

    /// <param name="quorum">
    /// The quorum as observed before this call. The KafkaCluster is read afterward. A change applies the new controller
    /// count before it removes a voter, so that voter is not restored.
    /// </param>
    /// <returns>Whether the voters changed, in which case more work may remain.</returns>
    public async Task<bool> RestoreAsync(
        KafkaCluster cached,
        ObservedState observed,
        QuorumView quorum,
        CancellationToken cancellationToken
    )
    {
        var key = cached.Key;
        // The cache only saves the request for a quorum that is complete.
        if (
            !assignment.Owns(key)
            || VoterDecision.NextRepair(ClusterLayout.AddTo(cached, observed), quorum)
                is not (VoterAction.Add or VoterAction.Remove)
        )
        {
            _failures.Clear(key);
            return false;
        }
        try
        {
            var hasChanged =
                await observer.GetLiveAsync(key, cancellationToken) is { IsTerminating: false } live
                && ResourceJson.TryRead<KafkaCluster>(live.Json) is { } cluster
                && await voterWriter.WriteAsync(
                    cluster,
                    live,
                    observed,
                    VoterDecision.NextRepair(ClusterLayout.AddTo(cluster, observed), quorum),
                    cancellationToken
                )
                    is not null;
            _failures.Clear(key);
            return hasChanged;
        }
        catch (Exception failure) when (failure is ServerApiException or KubernetesApiException)
        {
            _failures.Report(key, failure);
            return false;
        }
    }
}

using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Worker.Clusters.Quorums;

/// <summary>
/// Adds and removes voters. Two callers may do so concurrently, because a request includes the voter's directory id and
/// Kafka rejects a repeated one. Thread-safe.
/// </summary>
internal sealed class VoterWriter(IKafkaAdminProvider kafka, KubernetesEventRecorder events)
{
    /// <returns>A one-line description of the action; null if there is nothing to do now.</returns>
    /// <exception cref="ServerApiException">Kafka rejected the request or did not respond.</exception>
    public async Task<string?> WriteAsync(
        KafkaCluster cluster,
        KubeObject live,
        ObservedState observed,
        VoterAction decision,
        CancellationToken cancellationToken
    )
    {
        var clusterId = KnownClusterId.Of(cluster, live.Uid, observed)!;
        var admin = kafka.For(cluster.Key);
        // A broker in ZooKeeper mode does not forward these requests.
        var direct = cluster.MayHaveZooKeeperBrokers(observed)
            ? MigrationEndpoints.QuorumOf(cluster, clusterId, observed)
            : null;
        switch (decision)
        {
            case VoterAction.Add add:
                await admin.AddVoterAsync(clusterId, add.Voter, direct, cancellationToken);
                return await RecordEventAsync("VoteGiven", $"add voter {add.Pod}");
            case VoterAction.Remove { Directory: { } directory } remove:
                await admin.RemoveVoterAsync(clusterId, remove.Id, directory, direct, cancellationToken);
                return await RecordEventAsync("VoteTaken", $"remove voter {remove.Pod}");
            default:
                return null;
        }

        async Task<string> RecordEventAsync(string reason, string description)
        {
            await events.RecordAsync(live, reason, description, isWarning: false, cancellationToken);
            return description;
        }
    }
}

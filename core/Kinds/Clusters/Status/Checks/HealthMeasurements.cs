using GitOpsKafka.Core.Kinds.Clusters.Growth;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Status.Checks;

/// <summary>The health of a cluster as numbers for metrics. Unknown values are omitted. Immutable.</summary>
/// <param name="Partitions">The partition counts, or null if Kafka did not report them.</param>
/// <param name="VoterLag">The number of metadata records by which each voter lags, by pod.</param>
/// <param name="DiskUsage">
/// The used fraction of the fullest file system with log directories, from 0 to 1, by pod.
/// </param>
/// <param name="SecondsUntilFull">The forecast for the volume that fills first, by pod.</param>
public sealed record HealthMeasurements(
    int ReadyNodes,
    int UnreadyNodes,
    PartitionCounts? Partitions,
    ImmutableSortedDictionary<string, double> VoterLag,
    ImmutableSortedDictionary<string, double> DiskUsage,
    ImmutableSortedDictionary<string, double> SecondsUntilFull
)
{
    public static HealthMeasurements Of(
        KafkaCluster cluster,
        ClusterNodes nodes,
        KafkaHealthView? view,
        ImmutableArray<DiskTrend> disks
    )
    {
        var identity = new ClusterIdentity(cluster, "");
        return new HealthMeasurements(
            nodes.Roles.Sum(role => role.Ready),
            nodes.Roles.Sum(role => role.Unready.Length),
            view is null ? null : PartitionCounts.Of(view.Partitions),
            view?.Quorum is Observed<QuorumView>.Known quorum
                ? quorum.Value.Voters.ToImmutableSortedDictionary(
                    voter => identity.PodOf(voter.Id),
                    voter => (double)voter.Lag,
                    StringComparer.Ordinal
                )
                : ImmutableSortedDictionary<string, double>.Empty,
            DiskUsageByPod(identity, view).ToImmutableSortedDictionary(StringComparer.Ordinal),
            disks
                .Where(disk => disk.SecondsUntilFull is not null)
                .GroupBy(disk => disk.Pod, disk => disk.SecondsUntilFull!.Value)
                .ToImmutableSortedDictionary(pod => pod.Key, pod => pod.Min(), StringComparer.Ordinal)
        );
    }

    private static IEnumerable<KeyValuePair<string, double>> DiskUsageByPod(
        ClusterIdentity identity,
        KafkaHealthView? view
    ) =>
        view is null
            ? []
            : from broker in view.LogDirs
            where broker.Value is Observed<ImmutableArray<LogDirView>>.Known
            let usage = ((Observed<ImmutableArray<LogDirView>>.Known)broker.Value).Value.Max(directory =>
                directory.UsedRatio
            )
            where usage is not null
            select KeyValuePair.Create(identity.PodOf(broker.Key), usage.Value);
}

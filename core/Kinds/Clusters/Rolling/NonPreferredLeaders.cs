namespace GitOpsKafka.Core.Kinds.Clusters.Rolling;

/// <summary>
/// The partitions whose leader is not their preferred replica. Each restart moves leadership away from a broker, so the
/// broker that restarted last leads no partitions. Immutable.
/// </summary>
/// <param name="Electable">The partitions whose preferred replica is in sync and can be elected.</param>
/// <param name="Lagging">The partitions whose preferred replica is on a live broker but has not caught up.</param>
public sealed record NonPreferredLeaders(ImmutableArray<PartitionId> Electable, ImmutableArray<PartitionId> Lagging)
{
    public static NonPreferredLeaders Of(KafkaHealthView health)
    {
        var byPreferredInSync = health
            .Partitions.Where(partition =>
                partition.Partition is { Leader: { } leader, Replicas: [var preferred, ..] } && leader != preferred
            )
            .ToLookup(partition => partition.Partition.InSyncReplicas.Contains(partition.Partition.Replicas[0]));
        return new NonPreferredLeaders(
            [.. byPreferredInSync[true].Select(IdOf)],
            [
                .. byPreferredInSync[false]
                    .Where(partition => health.LogDirs.ContainsKey(partition.Partition.Replicas[0]))
                    .Select(IdOf),
            ]
        );
    }

    private static PartitionId IdOf(PartitionHealth partition) => new(partition.Topic, partition.Partition.Id);
}

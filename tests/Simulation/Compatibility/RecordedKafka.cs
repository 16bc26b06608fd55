using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Tests.Simulation.Operations;

namespace GitOpsKafka.Tests.Simulation.Compatibility;

/// <summary>The state of a simulated Kafka cluster in the middle of an operation. Immutable.</summary>
/// <param name="Nodes">The nodes before the operation.</param>
/// <param name="Changes">The later starts and stops, from which the state of the quorum and ZooKeeper follows.</param>
internal sealed record RecordedKafka(
    string Id,
    KafkaNode[] Nodes,
    RecordedKafka.NodeChange[] Changes,
    RecordedKafka.Topic[] Topics,
    RecordedKafka.Replica[] Replicas,
    Dictionary<int, ImmutableSortedDictionary<string, string>> BrokerConfigs
)
{
    public static RecordedKafka Of(SimulatedKafkaCluster kafka, KafkaNode[] nodes, NodeChange[] changes) =>
        new(
            kafka.Id,
            nodes,
            changes,
            [.. kafka.Topics.All.Select(Describe)],
            [.. ReplicasOf(kafka)],
            kafka.Settings.PerBroker.ToDictionary()
        );

    public static IEnumerable<Replica> ReplicasOf(SimulatedKafkaCluster kafka) =>
        from broker in kafka.Placement.LogDirs
        from directory in ((Observed<ImmutableArray<LogDirContents>>.Known)broker.Value).Value
        from replica in directory.Replicas
        select new Replica(broker.Key, replica.Partition, directory.LogDir.Path, replica.IsFuture);

    /// <summary>Rebuilds the state, and advances the clock to the time of the recording.</summary>
    public async Task RestoreAsync(OperatedCluster cluster, TimeSpan recordedAt)
    {
        var kafka = cluster.Kafka;
        kafka.StartExternally(Id, host: "", brokers: 0);
        foreach (var node in Nodes)
            kafka.OnNodeChanged(node, isReady: true);
        foreach (var topic in Topics)
            kafka.Topics.Create(topic.Name, 1, 1, topic.Config).Partitions =
            [
                .. topic.Partitions.Select(
                    (recorded, number) => Create(recorded, new(topic.Name, number), kafka.Brokers)
                ),
            ];
        foreach (var change in Changes)
        {
            await cluster.Platform.WaitAsync(change.At - cluster.Platform.Elapsed);
            kafka.OnNodeChanged(change.Node, change.IsReady);
        }

        await cluster.Platform.WaitAsync(recordedAt - cluster.Platform.Elapsed);
        kafka.Advance();
        RestoreMoves(kafka);
    }

    private static Topic Describe(SimulatedTopic topic) =>
        new(
            topic.Name,
            topic.Config,
            [
                .. from partition in topic.Partitions
                let move = partition.Reassignment
                select new Partition(
                    partition.View.Replicas.RemoveRange(move?.Adding ?? []),
                    move?.TargetReplicas,
                    partition.Records.EndOffset,
                    partition.Records.Committed.ToDictionary()
                ),
            ]
        );

    private static SimulatedPartition Create(Partition recorded, PartitionId key, BrokerSet brokers)
    {
        var partition = new SimulatedPartition(key, recorded.Replicas, brokers);
        partition.Records.Append(recorded.Records);
        foreach (var (group, offset) in recorded.Offsets)
            partition.Records.Committed[group] = offset;
        return partition;
    }

    /// <summary>The throttles come first, because they determine how long the moves take.</summary>
    private void RestoreMoves(SimulatedKafkaCluster kafka)
    {
        foreach (var (broker, config) in BrokerConfigs)
        {
            var changes = config.ToDictionary(entry => entry.Key, string? (entry) => entry.Value);
            kafka.Settings.Alter(broker, changes, hasEligibleLeaders: false);
        }

        var moves =
            from topic in Topics
            from partition in topic.Partitions.Index()
            where partition.Item.Target is not null
            select new PartitionPlacement(new(topic.Name, partition.Index), partition.Item.Target!.Value);
        Assert.Empty(kafka.Placement.Reassign(moves));
        foreach (var copies in Replicas.Where(replica => replica.IsFuture).GroupBy(replica => replica.Broker))
        {
            var paths = copies.ToDictionary(copy => copy.Partition, copy => copy.Path);
            Assert.Empty(kafka.Placement.MoveToLogDirs(copies.Key, paths));
        }

        Assert.Equal(Replicas.ToHashSet(), ReplicasOf(kafka).ToHashSet());
    }

    internal sealed record NodeChange(TimeSpan At, KafkaNode Node, bool IsReady);

    internal sealed record Topic(string Name, ImmutableSortedDictionary<string, string> Config, Partition[] Partitions);

    /// <param name="Target">The replicas after the reassignment in progress, or null.</param>
    /// <param name="Offsets">The committed offsets by group.</param>
    internal sealed record Partition(
        ImmutableArray<int> Replicas,
        ImmutableArray<int>? Target,
        long Records,
        Dictionary<string, long> Offsets
    );

    internal sealed record Replica(int Broker, PartitionId Partition, string Path, bool IsFuture);
}

using System.Collections.Immutable;
using GitOpsKafka.Contracts;

namespace GitOpsKafka.Simulation.Kafka;

/// <summary>
/// Simulates the location, size and reassignment of the replicas of one cluster. Guarded by the cluster's lock.
/// </summary>
internal sealed class SimulatedPlacement(
    SimulatedTopics topics,
    BrokerSet brokers,
    SimulatedReplicaTransfer transfer,
    TimeProvider clock
)
{
    private const int UnknownTopicOrPartition = 3;
    private const int InvalidReplicaAssignment = 39;
    private const int PreferredLeaderNotAvailable = 80;

    private readonly Dictionary<int, SimulatedLogDirs> _logDirs = [];

    /// <summary>By default, every disk is so large that a simulation never fills it.</summary>
    public DiskMeter MeasureDisk { get; set; } =
        static (_, path, _) => new LogDirView(path, TotalBytes: 1L << 40, UsableBytes: 1L << 39, IsOffline: false);

    /// <inheritdoc cref="SimulatedLogDirs.AbandonedReplicas"/>
    public int AbandonedReplicas => _logDirs.Values.Sum(directories => directories.AbandonedReplicas);

    public ImmutableArray<PartitionPlacement> Partitions =>
        [
            .. topics.Partitions.Select(entry => new PartitionPlacement(
                new PartitionId(entry.Topic.Name, entry.Partition.Id),
                entry.Partition.View.Replicas
            )),
        ];

    public ImmutableArray<ReassignmentView> Moving =>
        [
            .. topics
                .Partitions.Select(entry => entry.Partition.ReassignmentOf(entry.Topic.Name))
                .OfType<ReassignmentView>(),
        ];

    public ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirContents>>> LogDirs =>
        brokers.Live.ToImmutableSortedDictionary(
            broker => broker.Id,
            broker => brokers.Unresponsive.Query(broker.Id, () => ContentsOf(broker))
        );

    public ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirView>>> Disks =>
        brokers.Live.ToImmutableSortedDictionary(
            broker => broker.Id,
            broker =>
                brokers.Unresponsive.Query<ImmutableArray<LogDirView>>(broker.Id, () =>
                    [.. ContentsOf(broker).Select(directory => directory.LogDir)]
                )
        );

    public ImmutableArray<PartitionError> Reassign(IEnumerable<PartitionPlacement> placements) =>
        ForEachPartition(
            placements,
            placement => placement.Partition,
            (placement, topic, partition) =>
            {
                if (placement.Replicas.FirstOrDefault(id => !brokers.IsUp(id), -1) is var absent and >= 0)
                    return new PartitionError(
                        placement.Partition,
                        InvalidReplicaAssignment,
                        $"The manual partition assignment includes broker {absent}, but no such broker is registered."
                    );
                var now = clock.GetUtcNow();
                partition.StartReassignment(
                    placement.Replicas,
                    now,
                    transfer.ScheduleTransfer(
                        topic,
                        partition.Id,
                        placement.Replicas.Except(partition.View.Replicas),
                        now
                    ) + brokers.CatchUpTime,
                    brokers.IsUp
                );
                return null;
            }
        );

    public ImmutableArray<PartitionError> Cancel(IEnumerable<PartitionId> partitions) =>
        ForEachPartition(
            partitions,
            id => id,
            (_, _, partition) =>
            {
                partition.CancelReassignment(brokers.IsUp);
                return null;
            }
        );

    /// <param name="partitions">Null for all partitions.</param>
    public ImmutableArray<PartitionError> ElectPreferredLeaders(IEnumerable<PartitionId>? partitions) =>
        ForEachPartition(
            partitions ?? [.. topics.Partitions.Select(entry => new PartitionId(entry.Topic.Name, entry.Partition.Id))],
            id => id,
            (id, _, partition) =>
                partition.TryElectPreferredLeader(brokers.IsUp)
                    ? null
                    : new PartitionError(id, PreferredLeaderNotAvailable, "The preferred leader was not available")
        );

    public ImmutableArray<PartitionError> MoveToLogDirs(int broker, IReadOnlyDictionary<PartitionId, string> paths)
    {
        if (!brokers.IsUp(broker) || brokers.Unresponsive.Contains(broker))
            throw new ServerApiException(isRejection: false, $"broker {broker} does not respond");
        var directories = UpdatedLogDirs(broker);
        return
        [
            .. paths
                .Select(entry =>
                    directories.Move(entry.Key, entry.Value, transfer.LogDirRateOf(broker), clock.GetUtcNow())
                )
                .OfType<PartitionError>(),
        ];
    }

    public void OnBrokerStarted(KafkaNode broker)
    {
        var directories = _logDirs.TryAdd(broker.Id, new SimulatedLogDirs())
            ? _logDirs[broker.Id]
            : UpdatedLogDirs(broker.Id);
        directories.Start(
            broker.Volumes.IsEmpty
                ? [new MountedVolume($"/var/lib/kafka/{broker.Id}", IsConfigured: true, PvcUid: "")]
                : broker.Volumes
        );
    }

    private LogDirContents Describe(MountedVolume volume, ImmutableArray<ReplicaSize> replicas) =>
        new(MeasureDisk(volume.PvcUid, volume.Path, replicas.Sum(replica => replica.Bytes)), replicas);

    private ImmutableArray<PartitionError> ForEachPartition<T>(
        IEnumerable<T> requests,
        Func<T, PartitionId> idOf,
        Func<T, SimulatedTopic, SimulatedPartition, PartitionError?> apply
    ) =>
        [
            .. requests
                .Select(request =>
                    topics.Find(idOf(request).Topic) is { } topic
                    && topic.Partitions.FirstOrDefault(partition => partition.Id == idOf(request).Number)
                        is { } partition
                        ? apply(request, topic, partition)
                        : new PartitionError(
                            idOf(request),
                            UnknownTopicOrPartition,
                            "This server does not host this topic-partition."
                        )
                )
                .OfType<PartitionError>(),
        ];

    private ImmutableArray<LogDirContents> ContentsOf(KafkaNode broker)
    {
        var directories = UpdatedLogDirs(broker.Id);
        return
        [
            .. directories.Volumes.Select(volume =>
                Describe(volume, directories.ReplicasIn(volume.Path, clock.GetUtcNow()))
            ),
        ];
    }

    private SimulatedLogDirs UpdatedLogDirs(int broker)
    {
        var now = clock.GetUtcNow();
        var sizes =
            from entry in topics.Partitions
            where entry.Partition.View.Replicas.Contains(broker)
            let bytes = transfer.SizeOf(entry.Topic.Name, entry.Partition.Id)
                * entry.Partition.CopiedFraction(broker, now)
            select KeyValuePair.Create(new PartitionId(entry.Topic.Name, entry.Partition.Id), (long)bytes);
        _logDirs[broker].Update(sizes.ToDictionary(), now);
        return _logDirs[broker];
    }
}

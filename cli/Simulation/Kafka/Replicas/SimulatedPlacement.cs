namespace GitOpsKafka.Cli.Simulation.Kafka.Replicas;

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
                entry.Partition.Key,
                entry.Partition.View.Replicas
            )),
        ];

    public ImmutableArray<ReassignmentView> Moving =>
        [.. topics.Partitions.Select(entry => entry.Partition.Reassignment).OfType<ReassignmentView>()];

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
        [.. placements.Select(StartReassignment).OfType<PartitionError>()];

    public ImmutableArray<PartitionError> Cancel(IEnumerable<PartitionId> partitions) =>
        [.. partitions.Select(CancelReassignment).OfType<PartitionError>()];

    /// <param name="partitions">Null for all partitions.</param>
    public ImmutableArray<PartitionError> ElectPreferredLeaders(IEnumerable<PartitionId>? partitions)
    {
        partitions ??= topics.Partitions.Select(entry => entry.Partition.Key);
        return [.. partitions.Select(ElectPreferredLeader).OfType<PartitionError>()];
    }

    public ImmutableArray<PartitionError> MoveToLogDirs(int broker, IReadOnlyDictionary<PartitionId, string> paths)
    {
        var directories = UpdatedLogDirs(brokers.RequireResponsive(broker));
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

    private PartitionError? StartReassignment(PartitionPlacement placement)
    {
        var id = placement.Partition;
        if (topics.FindPartition(id) is not { } partition)
            return NotFound(id);
        if (placement.Replicas.FirstOrDefault(broker => !brokers.IsUp(broker), -1) is var absent and >= 0)
            return new PartitionError(
                id,
                InvalidReplicaAssignment,
                $"The manual partition assignment includes broker {absent}, but no such broker is registered."
            );

        var now = clock.GetUtcNow();
        var added = placement.Replicas.Except(partition.View.Replicas);
        var copiedAt = transfer.ScheduleTransfer(topics.Find(id.Topic)!, id.Number, added, now);
        partition.StartReassignment(placement.Replicas, now, copiedAt + brokers.CatchUpTime);
        return null;
    }

    private PartitionError? CancelReassignment(PartitionId id)
    {
        if (topics.FindPartition(id) is not { } partition)
            return NotFound(id);
        partition.CancelReassignment();
        return null;
    }

    private PartitionError? ElectPreferredLeader(PartitionId id)
    {
        if (topics.FindPartition(id) is not { } partition)
            return NotFound(id);
        return partition.TryElectPreferredLeader()
            ? null
            : new PartitionError(id, PreferredLeaderNotAvailable, "The preferred leader was not available");
    }

    private static PartitionError NotFound(PartitionId id) =>
        new(id, UnknownTopicOrPartition, "This server does not host this topic-partition.");

    private ImmutableArray<LogDirContents> ContentsOf(KafkaNode broker)
    {
        var directories = UpdatedLogDirs(broker.Id);
        return
        [
            .. from volume in directories.Volumes
            let replicas = directories.ReplicasIn(volume.Path, clock.GetUtcNow())
            let disk = MeasureDisk(volume.PvcUid, volume.Path, replicas.Sum(replica => replica.Bytes))
            select new LogDirContents(disk, replicas),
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
            select KeyValuePair.Create(entry.Partition.Key, (long)bytes);
        _logDirs[broker].Update(sizes.ToDictionary(), now);
        return _logDirs[broker];
    }
}

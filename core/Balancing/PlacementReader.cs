using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Balancing;

/// <summary>Converts the state that the brokers report into the placement that the balancer plans with. Pure.</summary>
public static class PlacementReader
{
    /// <summary>
    /// The fraction of each disk that no plan uses, because segments roll and indexes grow while replicas are copied.
    /// </summary>
    private const double ReservedDiskFraction = 0.1;

    /// <summary>An optional move must stay below the usage at which volumes grow and alerts fire.</summary>
    private const double CautiousDiskFraction = 0.3;

    /// <summary>
    /// Builds the placement. A moving partition counts as already being on its target brokers. The size of a partition
    /// is that of its largest replica, because the others may still be catching up. A broker that did not report its
    /// disks has no capacity limit.
    /// </summary>
    public static Placement Read(KafkaPlacementView view)
    {
        var moving = view.Reassignments.ToDictionary(move => move.Partition, move => move.TargetReplicas);
        var sizes = RemainingMoves
            .ReplicaSizes(view.LogDirs)
            .ToDictionary(group => group.Key, group => group.Max(replica => replica.Bytes));
        return new Placement(
            [
                .. view.Cluster.Brokers.Select(broker => new PlacementBroker(broker.Id, broker.Rack)
                {
                    Capacity = Capacity(view.FindLogDirs(broker.Id) ?? []),
                }),
            ],
            [
                .. view.Partitions.Select(placed => new PlacedPartition(
                    placed.Partition.Topic,
                    placed.Partition.Number,
                    moving.GetValueOrDefault(placed.Partition, placed.Replicas)
                )
                {
                    Bytes = sizes.TryGetValue(placed.Partition, out var bytes) ? bytes : null,
                    BytesPerSecond = view.Rates.TryGetValue(placed.Partition, out var rate) ? rate : null,
                }),
            ]
        );
    }

    /// <summary>
    /// Builds the placement for an automatic rebalance. Kafka chooses the directory of a new replica regardless
    /// of its free space, so a broker can receive only what fits on each of its volumes.
    /// </summary>
    public static Placement ReadCautiously(KafkaPlacementView view)
    {
        var placement = Read(view);
        return placement with { Brokers = [.. BrokerLoad.Of(placement).Select(Limit)] };

        PlacementBroker Limit(BrokerLoad load)
        {
            if (load.Broker.Capacity is null)
                return load.Broker;
            var directories = view.FindLogDirs(load.Broker.Id)!.Value;
            var room = directories
                .Select(directory =>
                    directory.LogDir.UsableBytes - (long)(directory.LogDir.TotalBytes * CautiousDiskFraction)
                )
                .ToList();
            var stored = directories.SelectMany(directory => directory.Replicas).Sum(replica => replica.Bytes);
            return load.Broker with
            {
                Capacity = Math.Min(load.Broker.Capacity.Value, load.Bytes + Math.Max(0, room.Min())),
                MaxShare = Math.Max(1, stored + room.Sum()),
            };
        }
    }

    /// <summary>Returns the bytes that a plan may fill on an empty disk of the given size.</summary>
    public static long UsableBytesOf(double size) => (long)(size * (1 - ReservedDiskFraction));

    /// <summary>Returns the brokers that did not report their disks, with the reason, ordered by ID.</summary>
    public static IEnumerable<(int Broker, string Reason)> BrokersWithUnknownDisks(KafkaPlacementView view) =>
        from logDirs in view.LogDirs
        where logDirs.Value is Observed<ImmutableArray<LogDirContents>>.Unknown
        select (logDirs.Key, ((Observed<ImmutableArray<LogDirContents>>.Unknown)logDirs.Value).Reason);

    /// <summary>
    /// Returns the space that replicas use plus the free space, minus the reserve. A failed disk holds nothing. If all
    /// its disks have failed, the broker is about to terminate.
    /// </summary>
    private static long? Capacity(ImmutableArray<LogDirContents> logDirs)
    {
        var directories = logDirs.Where(directory => !directory.LogDir.IsOffline).ToList();
        if (directories.Count == 0 || directories.Exists(directory => directory.LogDir.UsedRatio is null))
            return null;
        var free = directories.Sum(directory =>
            directory.LogDir.UsableBytes - (long)(directory.LogDir.TotalBytes * ReservedDiskFraction)
        );
        return Math.Max(
            0,
            free + directories.SelectMany(directory => directory.Replicas).Sum(replica => replica.Bytes)
        );
    }
}

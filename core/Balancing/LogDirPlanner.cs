namespace GitOpsKafka.Core.Balancing;

/// <summary>Places the replicas of one broker in its log directories. Pure. Source: KIP-113.</summary>
public static class LogDirPlanner
{
    /// <summary>Kafka appends 40 characters to the folder of a copy, and a file name has at most 255.</summary>
    public static bool CanMove(PartitionId partition) => $"{partition}".Length <= 215;

    /// <summary>Empties the sources. Large replicas go first, each to the target that has the most room.</summary>
    public static LogDirPlan Drain(IReadOnlyList<LogDirContents> sources, IReadOnlyList<LogDirContents> targets)
    {
        var room = targets.Where(target => !target.LogDir.IsOffline).ToDictionary(target => target.LogDir.Path, RoomIn);
        var copies = CopiesIn([.. sources, .. targets]).ToLookup(copy => room.ContainsKey(copy.To));
        foreach (var copy in copies[true])
            room[copy.To] -= copy.Bytes;

        // After a revert, Kafka may still be copying into a directory that must now be emptied.
        var moves = copies[false]
            .Where(copy => room.ContainsKey(copy.From))
            .Select(copy => copy with { To = copy.From, Bytes = 0 })
            .ToList();
        var bytesWithoutRoom = 0L;
        foreach (
            var replica in ReplicasIn(sources)
                .ExceptBy(copies[true].Select(copy => copy.Partition), replica => replica.Partition)
        )
        {
            var target = room.OrderByDescending(entry => entry.Value).FirstOrDefault();
            if (target.Key is null || target.Value < replica.Bytes)
            {
                bytesWithoutRoom += Math.Max(1, replica.Bytes);
                continue;
            }

            // Counting an empty replica as one byte spreads such replicas over equal directories.
            room[target.Key] -= Math.Max(1, replica.Bytes);
            moves.Add(replica with { To = target.Key });
        }
        return new LogDirPlan([.. moves], [.. copies[true]])
        {
            BytesWithoutRoom = bytesWithoutRoom,
            BytesCopied = CopiedBytesIn(targets),
        };
    }

    /// <summary>
    /// Evens out the usage of the directories if one is outside the tolerance. No move is planned during a copy.
    /// </summary>
    public static LogDirPlan Balance(IReadOnlyList<LogDirContents> directories, BalanceTolerance tolerance)
    {
        ImmutableArray<LogDirMove> copying = [.. CopiesIn(directories)];
        var volumes = VolumeLoad.Of(directories).ToList();
        if (!copying.IsEmpty || volumes.TrueForAll(volume => Math.Abs(volume.Surplus) <= volume.Tolerated(tolerance)))
            return new LogDirPlan([], copying) { BytesCopied = CopiedBytesIn(directories) };

        var room = directories.ToDictionary(directory => directory.LogDir.Path, RoomIn);
        var moves = ImmutableArray.CreateBuilder<LogDirMove>();
        foreach (var replica in ReplicasIn(directories).Where(replica => CanMove(replica.Partition)))
        {
            var (from, to) = (
                volumes.First(volume => volume.Path == replica.From),
                volumes.MinBy(volume => volume.Surplus)!
            );
            if (replica.Bytes > room[to.Path] || !IsWorthMoving(replica.Bytes, from, to, tolerance))
                continue;
            var move = replica with { To = to.Path };
            moves.Add(move);
            room[to.Path] -= move.Bytes;
            volumes = volumes.ConvertAll(volume => volume.After([move]));
        }
        return new LogDirPlan(moves.ToImmutable(), []);
    }

    /// <summary>
    /// Chooses the directories of replicas that arrive from other brokers. Large replicas go first, each to the directory
    /// that has the most room. Nothing is chosen if any choice of Kafka fits, or if a size is unknown.
    /// </summary>
    public static (Dictionary<PartitionId, string> Paths, List<PartitionId> WithoutRoom) Place(
        IReadOnlyList<(PartitionId Partition, long Bytes)> replicas,
        IReadOnlyList<LogDirContents> directories
    )
    {
        var (paths, withoutRoom) = (new Dictionary<PartitionId, string>(), new List<PartitionId>());
        var online = directories.Where(directory => !directory.LogDir.IsOffline).ToList();
        if (online.Count < 2 || online.Exists(directory => directory.LogDir.UsedRatio is null))
            return (paths, withoutRoom);
        var room = online.ToDictionary(directory => directory.LogDir.Path, directory => Math.Max(0, RoomIn(directory)));
        if (replicas.Sum(replica => replica.Bytes) <= room.Values.Min())
            return (paths, withoutRoom);

        foreach (var (partition, bytes) in replicas.OrderByDescending(replica => replica.Bytes))
        {
            // Kafka accepts no directory for a long name, so such a replica needs room in each one.
            List<string> targets = CanMove(partition) ? [room.MaxBy(entry => entry.Value).Key] : [.. room.Keys];
            if (targets.Exists(path => bytes > room[path]))
            {
                withoutRoom.Add(partition);
                continue;
            }

            if (targets is [var chosen])
                paths[partition] = chosen;
            foreach (var path in targets)
                room[path] -= bytes;
        }
        return (paths, withoutRoom);
    }

    /// <summary>A move must bring both volumes clearly closer to their shares, so that it is never reversed.</summary>
    private static bool IsWorthMoving(long bytes, VolumeLoad from, VolumeLoad to, BalanceTolerance tolerance) =>
        from.Surplus > 0
        && (from.Surplus > from.Tolerated(tolerance) / 2 || -to.Surplus > to.Tolerated(tolerance) / 2)
        && bytes > 0
        && bytes <= 1.8 * Math.Min(from.Surplus, -to.Surplus);

    private static long RoomIn(LogDirContents directory) =>
        PlacementReader.UsableBytesOf(directory.LogDir.TotalBytes)
        - (directory.LogDir.TotalBytes - directory.LogDir.UsableBytes);

    /// <summary>Returns the replicas as moves that stay in their directory, with the largest first.</summary>
    private static IEnumerable<LogDirMove> ReplicasIn(IEnumerable<LogDirContents> directories) =>
        from directory in directories
        from replica in directory.Replicas
        where !replica.IsFuture
        orderby replica.Bytes descending, replica.Partition.Topic, replica.Partition.Number
        select new LogDirMove(replica.Partition, directory.LogDir.Path, directory.LogDir.Path, replica.Bytes);

    private static IEnumerable<LogDirMove> CopiesIn(IReadOnlyList<LogDirContents> directories) =>
        from directory in directories
        from copy in directory.Replicas
        where copy.IsFuture
        join replica in ReplicasIn(directories) on copy.Partition equals replica.Partition
        select replica with
        {
            To = directory.LogDir.Path,
            Bytes = Math.Max(0, replica.Bytes - copy.Bytes),
        };

    private static long CopiedBytesIn(IEnumerable<LogDirContents> directories) =>
        directories
            .SelectMany(directory => directory.Replicas)
            .Where(replica => replica.IsFuture)
            .Sum(copy => copy.Bytes);
}

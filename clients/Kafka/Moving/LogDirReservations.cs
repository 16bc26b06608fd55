using Confluent.Kafka;
using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Clients.Kafka.Moving;

/// <summary>
/// Sets the log directories in which brokers create new replicas. Kafka otherwise takes the directory with the fewest
/// replicas, however full it is. Source: <c>LogManager.getOrCreateLog</c>.
/// </summary>
internal static class LogDirReservations
{
    /// <returns>The partitions that must not move, because a broker has no room or has rejected the directory.</returns>
    /// <exception cref="ServerApiException">A request to Kafka failed.</exception>
    public static async Task<ImmutableArray<PartitionError>> ReserveAsync(
        IKafkaAdmin kafka,
        KafkaPlacementView view,
        ImmutableArray<PartitionMove> batch,
        CancellationToken cancellationToken
    )
    {
        var incoming =
            from move in batch
            from broker in move.Added
            group (move.ToPartitionId(), move.Bytes / move.Added.Length) by broker;
        var errors = new List<PartitionError>();
        foreach (var replicas in incoming)
        {
            if (view.FindLogDirs(replicas.Key) is not { } directories)
                continue;
            var (paths, withoutRoom) = LogDirPlanner.Place([.. replicas], directories);
            errors.AddRange(withoutRoom.Select(partition => DescribeShortage(partition, replicas.Key)));
            if (paths.Count == 0)
                continue;

            // The broker remembers the directory of a replica that it does not have yet, and responds with this error.
            var responses = await kafka.MoveToLogDirsAsync(replicas.Key, paths, cancellationToken);
            errors.AddRange(responses.Where(error => error.Code != (int)ErrorCode.ReplicaNotAvailable));
        }

        return [.. errors.DistinctBy(error => error.Partition)];
    }

    private static PartitionError DescribeShortage(PartitionId partition, int broker) =>
        new(
            partition,
            (int)ErrorCode.KafkaStorageError,
            $"broker {broker} has no room for the replica in a volume that it may use; expand its volumes"
        );
}

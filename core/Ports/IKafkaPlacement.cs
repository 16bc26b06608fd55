namespace GitOpsKafka.Core.Ports;

/// <summary>
/// Reads and changes the replica placement of one Kafka cluster. A failure of a whole request throws
/// <see cref="ServerApiException"/>. All errors for individual partitions are returned in the result. Implementations
/// are thread-safe.
/// </summary>
public interface IKafkaPlacement
{
    /// <summary>Returns all reassignments that are in progress, sorted by topic and partition.</summary>
    Task<ImmutableArray<ReassignmentView>> ListReassignmentsAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Starts partition reassignments, which may also change the number of replicas. A reassignment that is in progress
    /// gets the new target. A reassignment to the current replicas completes immediately.
    /// </summary>
    /// <returns>
    /// The partitions that Kafka did not reassign, in response order. Empty if it accepted all of them.
    /// </returns>
    Task<ImmutableArray<PartitionError>> ReassignAsync(
        IReadOnlyCollection<PartitionPlacement> placements,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Cancels reassignments, which restores the original replicas. A partition without a reassignment in progress is
    /// not an error.
    /// </summary>
    Task<ImmutableArray<PartitionError>> CancelReassignmentsAsync(
        IReadOnlyCollection<PartitionId> partitions,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Elects the preferred leader of each partition, which is its first replica. A partition that already has its
    /// preferred leader is not an error.
    /// </summary>
    /// <param name="partitions">The partitions, or null for all partitions.</param>
    /// <returns>
    /// The partitions whose election failed, for example because the preferred leader is not in sync.
    /// </returns>
    Task<ImmutableArray<PartitionError>> ElectPreferredLeadersAsync(
        IReadOnlyCollection<PartitionId>? partitions,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Returns the log directories of each live broker, by broker ID. The entry of a broker that does not report them
    /// is marked as unknown.
    /// </summary>
    Task<ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirContents>>>> DescribeLogDirsAsync(
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Starts to move replicas to other log directories of their broker. The current directory cancels a move.
    /// For a replica that the broker does not have, it returns an error and uses the directory once it gets the replica.
    /// </summary>
    /// <returns>The replicas that the broker does not move.</returns>
    Task<ImmutableArray<PartitionError>> MoveToLogDirsAsync(
        int broker,
        IReadOnlyDictionary<PartitionId, string> paths,
        CancellationToken cancellationToken
    );
}

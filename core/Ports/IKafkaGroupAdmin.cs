namespace GitOpsKafka.Core.Ports;

/// <summary>
/// Changes the configuration and the offsets of single groups. Failures throw <see cref="ServerApiException"/>.
/// Implementations are thread-safe.
/// </summary>
public interface IKafkaGroupAdmin
{
    /// <summary>Returns the overrides of a group, which need not exist. This needs Kafka 4.0.</summary>
    Task<ImmutableSortedDictionary<string, string>> DescribeGroupConfigAsync(
        string group,
        CancellationToken cancellationToken
    );

    /// <param name="changes">The new value of each key. Null removes the override.</param>
    Task AlterGroupConfigAsync(
        string group,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    );

    /// <summary>Fails as <see cref="AlterGroupConfigAsync"/> would, but changes nothing.</summary>
    Task ValidateGroupConfigAsync(
        string group,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Reads the offsets of a group. A group that does not exist has none, and one of the other type is rejected.
    /// </summary>
    Task<GroupPosition> DescribeGroupPositionAsync(
        string group,
        bool isShareGroup,
        CancellationToken cancellationToken
    );

    /// <summary>Sets offsets from outside the group, and creates the group if it does not exist.</summary>
    /// <returns>False if the group has members, in which case Kafka has changed nothing.</returns>
    Task<bool> TrySetGroupOffsetsAsync(
        string group,
        bool isShareGroup,
        IReadOnlyDictionary<PartitionId, StoredOffset> offsets,
        CancellationToken cancellationToken
    );
}

namespace GitOpsKafka.Core.Ports;

/// <summary>
/// Manages the voters and broker registrations of one KRaft cluster. Failures throw <see cref="ServerApiException"/>.
/// Implementations are thread-safe.
/// </summary>
public interface IKafkaMembership
{
    Task<QuorumView> DescribeQuorumAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Adds a controller to the quorum, and returns once it is a voter. The call fails if the controller is already a
    /// voter, so describe the quorum after a failure. Source: KIP-853.
    /// </summary>
    /// <param name="clusterId">The expected cluster ID. A cluster with a different ID rejects the request.</param>
    /// <param name="direct">
    /// The controllers, if a broker may be in ZooKeeper mode and cannot forward the request; otherwise null.
    /// </param>
    Task AddVoterAsync(string clusterId, NewVoter voter, QuorumAddress? direct, CancellationToken cancellationToken);

    /// <summary>
    /// Removes a voter, and returns once the quorum operates without it. The call fails if the controller is not a
    /// voter, so describe the quorum after a failure. The controller stays registered with its supported feature
    /// levels, and no feature can be upgraded beyond them without <see cref="RefreshRemovedControllersAsync"/>.
    /// </summary>
    /// <inheritdoc cref="AddVoterAsync"/>
    Task RemoveVoterAsync(
        string clusterId,
        int id,
        DirectoryId directory,
        QuorumAddress? direct,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Registers each controller that is neither desired nor a voter again, with the feature levels that the active
    /// controller supports. Kafka 4.3 and earlier cannot unregister a controller (KAFKA-20395). The call is idempotent.
    /// </summary>
    /// <returns>The IDs of those controllers, in ascending order.</returns>
    Task<ImmutableArray<int>> RefreshRemovedControllersAsync(QuorumAddress quorum, CancellationToken cancellationToken);

    /// <summary>
    /// Unregisters a broker that has shut down. Kafka also unregisters a broker that is running or still has replicas,
    /// so the caller must check first. Source: KIP-631.
    /// </summary>
    /// <returns>False if the broker was not registered.</returns>
    Task<bool> UnregisterBrokerAsync(int id, CancellationToken cancellationToken);
}

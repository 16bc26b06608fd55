namespace GitOpsKafka.Core.Ports;

/// <summary>
/// The requests of a migration from ZooKeeper to KRaft, which no broker in ZooKeeper mode can serve. Failures throw
/// <see cref="ServerApiException"/>. Implementations are thread-safe.
/// </summary>
public interface IKafkaMigration
{
    /// <summary>Describes the quorum through the first of its controllers that is the leader.</summary>
    Task<QuorumView> DescribeControllersAsync(
        ImmutableArray<BrokerView> controllers,
        CancellationToken cancellationToken
    );

    Task<ZooKeeperView> DescribeZooKeeperAsync(ZooKeeperAddress address, CancellationToken cancellationToken);

    /// <summary>
    /// Deletes the nodes that the KRaft controllers have left in ZooKeeper, so that the brokers elect a controller
    /// again, with an epoch above theirs. The KRaft controllers must have stopped. The call is idempotent.
    /// </summary>
    Task ReleaseZooKeeperAsync(ZooKeeperAddress address, CancellationToken cancellationToken);
}

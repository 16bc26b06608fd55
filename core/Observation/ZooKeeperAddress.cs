namespace GitOpsKafka.Core.Observation;

/// <summary>The servers of a ZooKeeper ensemble, and the chroot path of one Kafka cluster in it. Immutable.</summary>
public sealed record ZooKeeperAddress(ImmutableArray<BrokerView> Servers, string Chroot);

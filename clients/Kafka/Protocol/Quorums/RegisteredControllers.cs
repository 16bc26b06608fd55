namespace GitOpsKafka.Clients.Kafka.Protocol.Quorums;

/// <summary>
/// The controllers that have ever registered in a cluster, whether or not they still exist. Immutable.
/// </summary>
/// <param name="Leader">The ID of the active controller, or -1.</param>
internal sealed record RegisteredControllers(string? ClusterId, int Leader, ImmutableArray<BrokerView> Controllers);

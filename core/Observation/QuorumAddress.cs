namespace GitOpsKafka.Core.Observation;

/// <summary>The endpoints of all controllers that a cluster must have. Immutable.</summary>
/// <param name="Listener">The name of the listener that the endpoints belong to.</param>
public sealed record QuorumAddress(
    string ClusterId,
    string Listener,
    bool HasTls,
    ImmutableArray<BrokerView> Controllers
);

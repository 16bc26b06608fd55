using GitOpsKafka.Clients.PortForwarding;

namespace GitOpsKafka.Cli.Observed;

/// <summary>How a command reaches the managed Kafka clusters, Connect workers and registries. Immutable.</summary>
/// <param name="Addresses">The addresses, by resource key, of servers that are not reached at their Service.</param>
/// <param name="Forwarder">Null if all connections are direct.</param>
internal sealed record ServerRoutes(IReadOnlyDictionary<string, string> Addresses, PortForwarder? Forwarder);

namespace GitOpsKafka.Clients.Bus;

/// <summary>The address of the event topic's Kafka cluster and the credentials for it. Immutable.</summary>
/// <param name="kafka">The librdkafka properties. They contain a private key, so they must never be logged.</param>
public sealed class BusEndpoint(string bootstrapServers, IReadOnlyDictionary<string, string> kafka)
{
    public string BootstrapServers => bootstrapServers;

    public IReadOnlyDictionary<string, string> Kafka => kafka;

    internal bool IsSameAs(BusEndpoint? other) =>
        other is not null
        && other.BootstrapServers == BootstrapServers
        && other.Kafka.Count == Kafka.Count
        && Kafka.All(property => other.Kafka.GetValueOrDefault(property.Key) == property.Value);
}

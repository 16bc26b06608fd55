namespace GitOpsKafka.Core.Ports;

/// <summary>Provides the REST API client of each KafkaConnect. Thread-safe.</summary>
public interface IConnectApiProvider
{
    /// <summary>
    /// Returns the client of a KafkaConnect. Repeated calls are cheap, and the client connects only when it is used.
    /// </summary>
    IConnectApi For(ResourceKey connect);
}

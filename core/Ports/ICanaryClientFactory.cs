namespace GitOpsKafka.Core.Ports;

/// <summary>Creates the clients with which the canary probes clusters. Thread-safe.</summary>
public interface ICanaryClientFactory
{
    /// <summary>Creates a client that connects when it is first used. The caller disposes of it.</summary>
    ICanaryClient Create(ResourceKey cluster);
}

namespace GitOpsKafka.Core.Ports;

/// <summary>Provides the client of each managed Kafka cluster and schema registry. Thread-safe.</summary>
public interface IKafkaAdminProvider
{
    /// <summary>
    /// Returns the admin client of a cluster. Repeated calls are cheap, and the client connects only when it is used.
    /// </summary>
    IKafkaAdmin For(ResourceKey cluster);

    /// <summary>Returns the client of a schema registry. The default implementation supports no registries.</summary>
    /// <exception cref="ServerApiException">The provider has no schema registry clients.</exception>
    ISchemaRegistry ForRegistry(ResourceKey registry) =>
        throw new ServerApiException(isRejection: false, $"no client is available for {registry}")
        {
            Server = ISchemaRegistry.Server,
        };
}

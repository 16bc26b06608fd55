using Confluent.Kafka;
using GitOpsKafka.Adapters.Kafka.Connections;
using GitOpsKafka.Adapters.PortForwarding;
using GitOpsKafka.Platform.Ports;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Adapters.Kafka;

/// <summary>Creates clients of Confluent's library. Thread-safe.</summary>
internal static class KafkaClients
{
    /// <summary>
    /// Creates an admin client that logs at debug level. By default, librdkafka writes to standard error, including
    /// every failed connection to a cluster that is still starting. The errors that matter are returned by the calls.
    /// </summary>
    /// <exception cref="KafkaAdminException">
    /// The client cannot be created, because a certificate is unreadable or the system cannot start a thread.
    /// </exception>
    public static IAdminClient CreateAdmin(ClientSecurity security, ILogger logger, PortForwarder? forwarder = null)
    {
        var bootstrap = security.Connection.BootstrapServers;
        try
        {
            return LibrdkafkaResolver.BuildClient(forwarder, security.Configure(CreateConfig()), Build);
        }
        catch (InvalidOperationException failure)
        {
            throw new KafkaAdminException(isRejection: false, $"connect to {bootstrap}: {failure.Message}", failure);
        }

        IAdminClient Build(IEnumerable<KeyValuePair<string, string>> config) =>
            security.Build(
                new AdminClientBuilder(config)
                    .SetLogHandler((_, message) => logger.ClientReported(bootstrap, message.Facility, message.Message))
                    .SetErrorHandler(
                        (_, error) => logger.ClientReported(bootstrap, error.Code.ToString(), error.Reason)
                    )
            );
    }

    private static AdminClientConfig CreateConfig()
    {
        var config = new AdminClientConfig { ClientId = "gitopskafka" };

        // The default of 10 s would delay the first call after an outage by up to that time.
        config.ReconnectBackoffMaxMs = 2000;

        // The client sends its requests to the broker that its last metadata named as the controller, even if that
        // broker has stopped. By default, it would read the metadata again only after 5 minutes. It ignores
        // a refresh within 10 s of the last one. Source: rd_kafka_metadata_refresh_cb in librdkafka's rdkafka.c.
        config.TopicMetadataRefreshIntervalMs = 11_000;
        return config;
    }
}

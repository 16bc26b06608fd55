using Confluent.Kafka;
using GitOpsKafka.Adapters.PortForwarding;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Adapters.Bus;

/// <summary>Creates the librdkafka clients for the event topic from the options. Thread-safe.</summary>
/// <param name="endpoint">Returns the current credentials for the managed event cluster, if it is used.</param>
internal sealed class BusClientFactory(BusOptions options, ILogger logger, Func<BusEndpoint?>? endpoint = null)
{
    public BusOptions Options => options;

    /// <summary>Creates the idempotent event producer.</summary>
    /// <param name="isBatching">False sends each event in its own record batch.</param>
    /// <param name="onError">
    /// Called on the client's thread. After a fatal error, the producer cannot send any more events.
    /// </param>
    public IProducer<string, byte[]> CreateProducer(bool isBatching, Action<Error> onError) =>
        LibrdkafkaResolver.BuildClient(
            options.Forwarder,
            ProducerSettings.Build(options, CommonConfig(), isBatching, logger),
            config =>
                new ProducerBuilder<string, byte[]>(config)
                    .SetLogHandler((_, message) => logger.ClientLogged(message.Name, message.Message))
                    .SetErrorHandler(
                        (_, error) =>
                        {
                            LogError(error);
                            onError(error);
                        }
                    )
                    .Build()
        );

    public IAdminClient CreateAdminClient() =>
        LibrdkafkaResolver.BuildClient(options.Forwarder, CommonConfig(), config =>
            new AdminClientBuilder(config)
                .SetLogHandler((_, message) => logger.ClientLogged(message.Name, message.Message))
                .SetErrorHandler((_, error) => LogError(error))
                .Build()
        );

    /// <param name="configure">Adds further handlers before the consumer is built.</param>
    public IConsumer<string, byte[]> CreateConsumer(
        ConsumerConfig config,
        Action<ConsumerBuilder<string, byte[]>>? configure = null
    ) => LibrdkafkaResolver.BuildClient(options.Forwarder, config, properties =>
        {
            var builder = new ConsumerBuilder<string, byte[]>(properties)
                .SetLogHandler((_, message) => logger.ClientLogged(message.Name, message.Message))
                .SetErrorHandler((_, error) => LogError(error));
            configure?.Invoke(builder);
            return builder.Build();
        });

    public ConsumerConfig ConsumerConfig(string groupId)
    {
        var config = new ConsumerConfig(CommonConfig())
        {
            GroupId = groupId,
            AutoOffsetReset = AutoOffsetReset.Earliest,
            AllowAutoCreateTopics = false,
            // Discover a topic that is created later promptly. The default interval is five minutes.
            TopicMetadataRefreshIntervalMs = 10_000,
        };
        // This is how long the partitions of a killed worker stay unassigned; the default is 45 s. The pump polls
        // continuously, so the group does not evict a worker that is only busy.
        config.SessionTimeoutMs ??= 10_000;
        return config;
    }

    private Dictionary<string, string> CommonConfig()
    {
        var config = new Dictionary<string, string>(options.Kafka)
        {
            ["bootstrap.servers"] = options.BootstrapServers,
            ["client.id"] = options.Kafka.GetValueOrDefault("client.id", "gitopskafka"),
            // Nagle's algorithm would hold back a small request until the previous one is acknowledged.
            ["socket.nagle.disable"] = options.Kafka.GetValueOrDefault("socket.nagle.disable", "true"),
        };
        if (endpoint?.Invoke() is not { } managed)
            return config;
        foreach (var (name, value) in managed.Kafka)
            config[name] = value;
        return config;
    }

    private void LogError(Error error)
    {
        if (error.Code == ErrorCode.Local_AllBrokersDown || error.IsFatal)
            logger.BusUnreachable(error.Reason);
        else
            logger.ClientLogged("error", error.Reason);
    }
}

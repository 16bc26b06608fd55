using Confluent.Kafka;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.Clients.PortForwarding;

namespace GitOpsKafka.Clients.Bus;

/// <summary>Creates the librdkafka clients for the event topic from the options. Thread-safe.</summary>
/// <param name="endpoint">Returns the current credentials for the managed event cluster, if it is used.</param>
internal sealed class BusClientFactory(BusOptions options, ILogger logger, Func<BusEndpoint?>? endpoint = null)
{
    private string? _topicId;

    /// <summary>Raised when <see cref="RunUntilChangedAsync"/> stops its client because the topic has another id.</summary>
    public event Action? TopicRecreated;

    /// <summary>The last TLS or SASL failure of any client, until a caller clears it.</summary>
    public string? LastRejection { get; set; }

    public BusOptions Options => options;

    public BusCredentials Credentials { get; } = new(options, logger);

    /// <summary>Runs a client of an external topic until it ends, the credentials change or the topic is recreated.</summary>
    public Task RunUntilChangedAsync(
        Func<CancellationToken, Task> run,
        TimeProvider time,
        CancellationToken cancellationToken
    ) =>
        Credentials.RunUntilChangedAsync(
            session => ClientSession.RunAsync(run, token => WaitForRecreationAsync(time, token), session),
            time,
            cancellationToken
        );

    /// <summary>Creates the idempotent event producer.</summary>
    /// <param name="isBatching">False sends each event in its own record batch.</param>
    /// <param name="onError">
    /// Called on the client's thread. After a fatal error, the producer cannot send any more events.
    /// </param>
    public IProducer<string, byte[]> CreateProducer(bool isBatching, Action<Error> onError) =>
        Create(ProducerSettings.Build(options, CommonConfig(), isBatching, logger), (config, security) =>
        {
            var builder = new ProducerBuilder<string, byte[]>(config)
                .SetLogHandler((_, message) => logger.ClientLogged(message.Name, message.Message))
                .SetErrorHandler(
                    (_, error) =>
                    {
                        LogError(error);
                        onError(error);
                    }
                );
            return security?.Build(builder) ?? builder.Build();
        });

    public IAdminClient CreateAdminClient() => Create(CommonConfig(), (config, security) =>
        {
            var builder = new AdminClientBuilder(config)
                .SetLogHandler((_, message) => logger.ClientLogged(message.Name, message.Message))
                .SetErrorHandler((_, error) => LogError(error));
            return security?.Build(builder) ?? builder.Build();
        });

    /// <param name="configure">Adds further handlers before the consumer is built.</param>
    public IConsumer<string, byte[]> CreateConsumer(
        ConsumerConfig config,
        Action<ConsumerBuilder<string, byte[]>>? configure = null
    ) => Create(config, (properties, security) =>
        {
            var builder = new ConsumerBuilder<string, byte[]>(properties)
                .SetLogHandler((_, message) => logger.ClientLogged(message.Name, message.Message))
                .SetErrorHandler((_, error) => LogError(error));
            configure?.Invoke(builder);
            return security?.Build(builder) ?? builder.Build();
        });

    /// <summary>
    /// Returns the TLS or SASL failure behind a request that found no broker, or null. librdkafka reports that failure
    /// only to the error handler.
    /// </summary>
    /// <param name="consumer">The consumer whose request failed. It must have no assignment.</param>
    public Error? FindRejection(IConsumer<string, byte[]> consumer)
    {
        LastRejection = null;
        // A poll passes the queued errors to the handler.
        consumer.Consume(TimeSpan.FromMilliseconds(100));
        return LastRejection is { } reason ? new Error(ErrorCode.Local_Authentication, reason) : null;
    }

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

    /// <summary>Completes when the topic has another id than the last one that could be read, by any session.</summary>
    private async Task WaitForRecreationAsync(TimeProvider time, CancellationToken cancellationToken)
    {
        using var reader = new TopicIdReader(options);
        while (true)
        {
            var previous = _topicId;
            _topicId = (await reader.ReadAsync(Credentials.ReadProperties(), cancellationToken)).Id ?? previous;
            if (previous is not null && previous != _topicId)
            {
                TopicRecreated?.Invoke();
                logger.TopicRecreated(options.Topic, previous, _topicId!);
                return;
            }

            await Task.Delay(options.CredentialsInterval, time, cancellationToken);
        }
    }

    private TClient Create<TClient>(
        IEnumerable<KeyValuePair<string, string>> config,
        Func<IEnumerable<KeyValuePair<string, string>>, ClientSecurity?, TClient> build
    )
        where TClient : IClient
    {
        var (properties, security) = Credentials.Resolve(config);
        return LibrdkafkaResolver.BuildClient(options.Forwarder, properties, resolved => build(resolved, security));
    }

    private Dictionary<string, string> CommonConfig()
    {
        var config = new Dictionary<string, string>(Credentials.ReadProperties())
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

    private static bool IsRejection(Error error) =>
        error.Code switch
        {
            // librdkafka also uses these codes if a connection only closes during the handshake.
            ErrorCode.Local_Authentication or ErrorCode.Local_Ssl => !error.Reason.Contains(
                ErrorCode.Local_Transport.GetReason(),
                StringComparison.Ordinal
            ),
            // With TLS 1.3, the alert about a client certificate arrives after the handshake.
            ErrorCode.Local_Transport => error.Reason.Contains(" alert ", StringComparison.Ordinal),
            _ => false,
        };

    private void LogError(Error error)
    {
        if (IsRejection(error))
        {
            LastRejection = error.Reason;
            logger.BusAuthenticationFailed(error.Reason);
        }
        else if (error.Code == ErrorCode.Local_AllBrokersDown || error.IsFatal)
        {
            logger.BusUnreachable(error.Reason);
        }
        else
        {
            logger.ClientLogged("error", error.Reason);
        }
    }
}

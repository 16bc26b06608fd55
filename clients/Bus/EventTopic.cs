using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Clients.Bus.Publishing;

namespace GitOpsKafka.Clients.Bus;

/// <summary>Creates the event topic, or verifies that the existing topic retains all events. Thread-safe.</summary>
internal static class EventTopic
{
    /// <returns>The size in bytes of the largest event that may be published.</returns>
    /// <exception cref="EventTopicException">The topic exists but would lose events.</exception>
    /// <exception cref="KafkaException">Kafka is unreachable or rejects the creation of the topic.</exception>
    public static async Task<int> EnsureAsync(
        BusClientFactory clients,
        ILogger logger,
        CancellationToken cancellationToken
    )
    {
        var options = clients.Options;
        if (!options.CreateTopic)
            return options.MaxEventBytes;
        using var admin = clients.CreateAdminClient();
        // Request the metadata of all topics. A request by name would make a broker with auto.create.topics.enable
        // create the topic with the wrong configuration.
        var metadata = await Task.Run(() => admin.GetMetadata(options.RequestTimeout), cancellationToken);
        if (
            metadata.Topics.Exists(topic => topic.Topic == options.Topic)
            || !await CreateAsync(admin, metadata.Brokers.Count, options, logger)
        )
            return await CheckAsync(admin, options, logger);
        return options.MaxEventBytes;
    }

    /// <returns>False if another process created the topic first.</returns>
    private static async Task<bool> CreateAsync(IAdminClient admin, int brokerCount, BusOptions options, ILogger logger)
    {
        var replicationFactor = options.ReplicationFactor ?? (short)Math.Clamp(brokerCount, 1, 3);
        var topic = new TopicSpecification
        {
            Name = options.Topic,
            NumPartitions = options.Partitions,
            ReplicationFactor = replicationFactor,
            Configs = new Dictionary<string, string>
            {
                ["cleanup.policy"] = "delete",
                ["retention.ms"] = "-1",
                ["retention.bytes"] = "-1",
                ["min.insync.replicas"] = replicationFactor >= 3 ? "2" : "1",
                [EventSizeLimit.ConfigName] = EventSizeLimit.RequiredBy(options).ToString(CultureInfo.InvariantCulture),
            },
        };
        try
        {
            await admin.CreateTopicsAsync(
                [topic],
                new CreateTopicsOptions
                {
                    RequestTimeout = options.RequestTimeout,
                    OperationTimeout = options.RequestTimeout,
                }
            );
            logger.TopicCreated(options.Topic, options.Partitions, replicationFactor);
            return true;
        }
        catch (CreateTopicsException exception)
            when (exception.Results.TrueForAll(result => result.Error.Code == ErrorCode.TopicAlreadyExists))
        {
            return false;
        }
    }

    private static async Task<int> CheckAsync(IAdminClient admin, BusOptions options, ILogger logger)
    {
        var resource = new ConfigResource { Type = Confluent.Kafka.Admin.ResourceType.Topic, Name = options.Topic };
        var described = await admin.DescribeConfigsAsync(
            [resource],
            new DescribeConfigsOptions { RequestTimeout = options.RequestTimeout }
        );
        var config = described[0].Entries.ToDictionary(entry => entry.Key, entry => entry.Value.Value);
        var risks = FindDataLossRisks(config);
        if (risks.Count > 0)
        {
            if (!options.AllowUnsafeTopic)
                throw new EventTopicException(options.Topic, risks);
            logger.TopicLosesEvents(options.Topic, string.Join("; ", risks));
        }

        return await EventSizeLimit.EnsureAsync(admin, options, config, logger);
    }

    /// <summary>
    /// Describes each setting of the topic that would delete events. The result is empty if the topic is safe.
    /// </summary>
    internal static IReadOnlyList<string> FindDataLossRisks(IReadOnlyDictionary<string, string> config)
    {
        var risks = new List<string>();
        if (config.GetValueOrDefault("cleanup.policy", "delete").Contains("compact", StringComparison.Ordinal))
            risks.Add(
                "cleanup.policy includes compact, which deletes the older events of each resource. Set it to delete"
            );
        foreach (var name in new[] { "retention.ms", "retention.bytes" })
        {
            if (
                config.TryGetValue(name, out var value)
                && (!long.TryParse(value, CultureInfo.InvariantCulture, out var limit) || limit >= 0)
            )
                risks.Add($"{name} is {value}, which deletes old events. Set it to -1");
        }

        return risks;
    }
}

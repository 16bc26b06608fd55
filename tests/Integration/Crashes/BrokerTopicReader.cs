using Confluent.Kafka;
using Confluent.Kafka.Admin;
using ResourceType = Confluent.Kafka.Admin.ResourceType;

namespace GitOpsKafka.Tests.Integration.Crashes;

/// <summary>Reads topics directly from Kafka.</summary>
internal sealed class BrokerTopicReader(string bootstrapServers) : IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private readonly IAdminClient _admin = new AdminClientBuilder(
        new AdminClientConfig { BootstrapServers = bootstrapServers }
    )
        .SetLogHandler((_, _) => { })
        .SetErrorHandler((_, _) => { })
        .Build();

    /// <summary>
    /// Returns the topic, or null if it does not exist. Retries on errors, because the broker may have just restarted.
    /// </summary>
    public async Task<BrokerTopic?> FindAsync(string name)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await DescribeAsync(name);
            }
            catch (KafkaException) when (attempt < 20)
            {
                await Task.Delay(500);
            }
        }
    }

    public void Dispose() => _admin.Dispose();

    private async Task<BrokerTopic?> DescribeAsync(string name)
    {
        try
        {
            var described = (
                await _admin.DescribeTopicsAsync(
                    TopicCollection.OfTopicNames([name]),
                    new DescribeTopicsOptions { RequestTimeout = Timeout }
                )
            ).TopicDescriptions[0];
            var configs = await _admin.DescribeConfigsAsync(
                [new ConfigResource { Type = ResourceType.Topic, Name = name }],
                new DescribeConfigsOptions { RequestTimeout = Timeout }
            );
            var overrides = configs[0]
                .Entries.Values.Where(entry => entry.Source == ConfigSource.DynamicTopicConfig)
                .ToDictionary(entry => entry.Name, entry => entry.Value, StringComparer.Ordinal);
            return new BrokerTopic($"{described.TopicId}", described.Partitions.Count, overrides);
        }
        catch (DescribeTopicsException missing)
            when (missing.Results.TopicDescriptions[0].Error.Code == ErrorCode.UnknownTopicOrPart)
        {
            return null;
        }
        catch (DescribeConfigsException missing) when (missing.Results[0].Error.Code == ErrorCode.UnknownTopicOrPart)
        {
            return null;
        }
    }
}

/// <summary>A topic as Kafka reports it.</summary>
/// <param name="Id">Kafka's topic id. A topic that was deleted and recreated has a different id.</param>
/// <param name="Config">The configuration that is set on the topic itself.</param>
internal sealed record BrokerTopic(string Id, int Partitions, IReadOnlyDictionary<string, string> Config);

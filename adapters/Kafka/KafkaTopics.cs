using System.Collections.Immutable;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Adapters.Kafka.Protocol;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Kafka;

/// <summary>
/// Reads topics in as few requests as possible. A topic is omitted only if a broker reported that it does not exist.
/// Thread-safe.
/// </summary>
internal sealed class KafkaTopics(KafkaMetadata metadata)
{
    /// <summary>
    /// A topic has about 40 settings of 100 bytes each, so this limit keeps a response at about 1 MiB.
    /// </summary>
    private const int MaxTopicsPerConfigRequest = 250;

    /// <summary>Reads the partitions and the configuration overrides of topics.</summary>
    /// <param name="names">Null for all topics except internal ones.</param>
    /// <exception cref="KafkaAdminException">No broker responded, or it is unknown whether a topic exists.</exception>
    public async Task<ImmutableSortedDictionary<string, TopicView>> DescribeAsync(
        IReadOnlyCollection<string>? names,
        CancellationToken cancellationToken
    )
    {
        var topics = (await metadata.ReadAsync(names, cancellationToken))
            .Topics.Where(topic =>
                Exists("describe topic", topic.Name, new Error(topic.Error)) && !(names is null && topic.IsInternal)
            )
            .ToList();
        var configs = await DescribeConfigsAsync([.. topics.Select(topic => topic.Name)], cancellationToken);
        return topics
            .Where(topic => configs.ContainsKey(topic.Name))
            .ToImmutableSortedDictionary(
                topic => topic.Name,
                topic => new TopicView(topic.Name, topic.Partitions, configs[topic.Name]),
                StringComparer.Ordinal
            );
    }

    private async Task<Dictionary<string, ImmutableSortedDictionary<string, string>>> DescribeConfigsAsync(
        IReadOnlyList<string> names,
        CancellationToken cancellationToken
    )
    {
        var configs = new Dictionary<string, ImmutableSortedDictionary<string, string>>(StringComparer.Ordinal);
        foreach (var batch in names.Chunk(MaxTopicsPerConfigRequest))
        {
            foreach (var topic in await metadata.RequestAsync(ConfigsMessage.ForTopics(batch), cancellationToken))
            {
                if (Exists("describe the configuration of topic", topic.Name, topic.Error))
                    configs[topic.Name] = TopicOverrides(topic.Settings);
            }
        }

        return configs;
    }

    private static bool Exists(string operation, string name, Error error) =>
        !error.IsError
        || (KafkaErrors.IsNoSuchTopic(error) ? false : throw KafkaErrors.ToException($"{operation} {name}", error));

    private static ImmutableSortedDictionary<string, string> TopicOverrides(ImmutableArray<SettingResponse> settings) =>
        settings
            .Where(setting => setting.Source == ConfigSource.DynamicTopicConfig)
            .ToImmutableSortedDictionary(
                setting => setting.Name,
                setting => setting.Value ?? "",
                StringComparer.Ordinal
            );
}

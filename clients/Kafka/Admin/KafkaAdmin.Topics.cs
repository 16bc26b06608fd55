using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Configs;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Canary;

namespace GitOpsKafka.Clients.Kafka.Admin;

// Describes topics and alters their configuration, and combines concurrent calls into one request. A topic is omitted
// from a description only if a broker reported that it does not exist.
public sealed partial class KafkaAdmin
{
    /// <summary>
    /// A topic has about 40 settings of 100 bytes each, so this limit keeps a response at about 1 MiB.
    /// </summary>
    private const int MaxTopicsPerConfigRequest = 250;

    /// <summary>Limits the time for which one batch delays the next.</summary>
    private const int MaxTopicsPerBatch = 1_000;

    private readonly Func<CancellationToken, Task<TopicListing>> _listAllTopics;
    private readonly KafkaBatcher<
        IReadOnlyCollection<string>,
        ImmutableSortedDictionary<string, TopicView>
    > _topicReads;
    private readonly KafkaBatcher<TopicConfigChange, bool> _topicConfigChanges;

    public async Task ValidateTopicConfigAsync(
        string name,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    )
    {
        var request = AlterConfigsMessage.ForTopics([new TopicConfigChange(name, changes)], validateOnly: true);
        (await _metadata.RequestAsync(request, cancellationToken))[0].GetOrThrow();
    }

    /// <summary>Reads the partitions and the configuration overrides of topics.</summary>
    /// <param name="names">Null for all topics except internal ones.</param>
    /// <exception cref="ServerApiException">No broker responded, or it is unknown whether a topic exists.</exception>
    public Task<ImmutableSortedDictionary<string, TopicView>> DescribeTopicsAsync(
        IReadOnlyCollection<string>? names,
        CancellationToken cancellationToken
    ) => names is null ? DescribeAllTopicsAsync(cancellationToken) : _topicReads.RequestAsync(names, cancellationToken);

    public Task<TopicListing> ListTopicsAsync(CancellationToken cancellationToken) => _listAllTopics(cancellationToken);

    public async Task<IReadOnlyList<PartitionId>> ListPartitionsAsync(
        NameSelection topics,
        CancellationToken cancellationToken
    )
    {
        var partitions = new List<PartitionId>();
        var selected = (await _metadata.ReadAsync(null, cancellationToken))
            .Topics.Where(topic => !topic.IsInternal && topic.Name != CanaryTopic.Name && topics.Matches(topic.Name))
            .OrderBy(topic => topic.Name, StringComparer.Ordinal);
        foreach (var topic in selected)
        {
            var error = new Error(topic.Error);
            if (!error.IsError)
                partitions.AddRange(topic.Partitions.Select(view => new PartitionId(topic.Name, view.Id)));
            else if (!KafkaErrors.IsNoSuchTopic(error))
                throw KafkaErrors.ToException($"describe topic {topic.Name}", error);
        }

        return partitions;
    }

    public Task AlterTopicConfigAsync(
        string name,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) => _topicConfigChanges.RequestAsync(new TopicConfigChange(name, changes), cancellationToken);

    private Task<IReadOnlyList<CallResult<bool>>> SendTopicConfigsAsync(IReadOnlyList<TopicConfigChange> changes) =>
        _metadata.RequestAsync(AlterConfigsMessage.ForTopics(changes), CancellationToken.None);

    private async Task<ImmutableSortedDictionary<string, TopicView>> DescribeAllTopicsAsync(
        CancellationToken cancellationToken
    )
    {
        var listing = await _listAllTopics(cancellationToken);
        return listing.Unreadable.IsEmpty ? listing.Topics : throw listing.Unreadable.Values.First();
    }

    private async Task<TopicListing> ListAllTopicsAsync()
    {
        var topics = await ReadTopicsAsync(names: null);
        var unreadable = topics
            .Where(topic => topic.Value.Failure is { IsRejection: true })
            .ToImmutableDictionary(topic => topic.Key, topic => topic.Value.Failure!, StringComparer.Ordinal);
        var readable = SelectTopics(topics, topics.Keys.Where(name => !unreadable.ContainsKey(name)));
        return new TopicListing(readable.GetOrThrow()) { Unreadable = unreadable };
    }

    private async Task<
        IReadOnlyList<CallResult<ImmutableSortedDictionary<string, TopicView>>>
    > DescribeNamedTopicsAsync(IReadOnlyList<IReadOnlyCollection<string>> calls)
    {
        var topics = await ReadTopicsAsync([.. calls.SelectMany(names => names).Distinct(StringComparer.Ordinal)]);
        return [.. calls.Select(names => SelectTopics(topics, names))];
    }

    /// <summary>
    /// Reads topics on behalf of several callers, so no caller can cancel it. Each request has a timeout.
    /// </summary>
    /// <returns>The view or the failure of each topic. A topic that does not exist has no entry.</returns>
    private async Task<Dictionary<string, CallResult<TopicView>>> ReadTopicsAsync(IReadOnlyCollection<string>? names)
    {
        var results = new Dictionary<string, CallResult<TopicView>>(StringComparer.Ordinal);
        var existing = new Dictionary<string, TopicMetadataResponse>(StringComparer.Ordinal);
        foreach (var topic in (await _metadata.ReadAsync(names, CancellationToken.None)).Topics)
        {
            if (topic.Error != ErrorCode.NoError)
                AddTopicFailure(results, "describe topic", topic.Name, new Error(topic.Error));
            else if (names is not null || (!topic.IsInternal && topic.Name != CanaryTopic.Name))
                existing[topic.Name] = topic;
        }

        foreach (var batch in existing.Keys.Chunk(MaxTopicsPerConfigRequest))
        {
            var request = ConfigsMessage.ForTopicOverrides(batch);
            foreach (var config in await _metadata.RequestAsync(request, CancellationToken.None))
            {
                if (config.Error.IsError)
                    AddTopicFailure(results, "describe the configuration of topic", config.Name, config.Error);
                else if (existing.TryGetValue(config.Name, out var topic))
                    results[topic.Name] = new(
                        new TopicView(topic.Name, topic.Partitions, ToOverrides(config)) { Id = topic.Id }
                    );
            }
        }

        return results;
    }

    private static void AddTopicFailure(
        Dictionary<string, CallResult<TopicView>> results,
        string operation,
        string name,
        Error error
    )
    {
        if (!KafkaErrors.IsNoSuchTopic(error))
            results[name] = new(null, KafkaErrors.ToException($"{operation} {name}", error));
    }

    /// <summary>Returns the topics of one call, which fails only if one of its own topics failed.</summary>
    private static CallResult<ImmutableSortedDictionary<string, TopicView>> SelectTopics(
        Dictionary<string, CallResult<TopicView>> topics,
        IEnumerable<string> names
    )
    {
        var views = ImmutableSortedDictionary.CreateBuilder<string, TopicView>(StringComparer.Ordinal);
        foreach (var name in names)
        {
            if (!topics.TryGetValue(name, out var topic))
                continue;
            if (topic.Failure is not null)
                return new(null, topic.Failure);
            views[name] = topic.GetOrThrow();
        }

        return new(views.ToImmutable());
    }

    private static ImmutableSortedDictionary<string, string> ToOverrides(ConfigsResponse config) =>
        config.Settings.ToImmutableSortedDictionary(
            setting => setting.Name,
            setting => setting.Value ?? "",
            StringComparer.Ordinal
        );
}

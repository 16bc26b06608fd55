using System.Collections.Immutable;
using Confluent.Kafka;
using GitOpsKafka.Contracts;
using GitOpsKafka.Kafka;
using GitOpsKafka.Kafka.Protocol;
using GitOpsKafka.Platform.BackupProtocol;
using GitOpsKafka.Platform.Canary;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Kafka.Admin;

/// <summary>
/// Describes topics and alters their configuration, and combines concurrent calls into one request. A topic is omitted
/// from a description only if a broker reported that it does not exist. Thread-safe.
/// </summary>
internal sealed class KafkaTopics
{
    /// <summary>
    /// A topic has about 40 settings of 100 bytes each, so this limit keeps a response at about 1 MiB.
    /// </summary>
    private const int MaxTopicsPerConfigRequest = 250;

    /// <summary>Limits the time for which one batch delays the next.</summary>
    private const int MaxTopicsPerBatch = 1_000;

    private readonly KafkaMetadata _metadata;
    private readonly Func<CancellationToken, Task<TopicListing>> _listAll;
    private readonly KafkaBatcher<IReadOnlyCollection<string>, ImmutableSortedDictionary<string, TopicView>> _reads;
    private readonly KafkaBatcher<TopicConfigChange, bool> _configChanges;

    public KafkaTopics(KafkaMetadata metadata)
    {
        _metadata = metadata;
        _listAll = KafkaBatcher.Share(ListAllAsync);
        _reads = new(_ => null, names => Math.Max(names.Count, 1), MaxTopicsPerBatch, DescribeNamedAsync);
        _configChanges = KafkaBatcher.ForWrites<TopicConfigChange>(changes =>
            metadata.RequestAsync(AlterConfigsMessage.ForTopics(changes), CancellationToken.None)
        );
    }

    /// <summary>Fails as <see cref="AlterConfigAsync"/> would, but changes nothing.</summary>
    public async Task ValidateConfigAsync(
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
    public Task<ImmutableSortedDictionary<string, TopicView>> DescribeAsync(
        IReadOnlyCollection<string>? names,
        CancellationToken cancellationToken
    ) => names is null ? DescribeAllAsync(cancellationToken) : _reads.RequestAsync(names, cancellationToken);

    /// <inheritdoc cref="IKafkaAdmin.ListTopicsAsync"/>
    public Task<TopicListing> ListAsync(CancellationToken cancellationToken) => _listAll(cancellationToken);

    /// <inheritdoc cref="IKafkaAdmin.ListPartitionsAsync"/>
    public async Task<IReadOnlyList<PartitionId>> ListPartitionsAsync(
        NameSelection selection,
        CancellationToken cancellationToken
    )
    {
        var partitions = new List<PartitionId>();
        var topics = (await _metadata.ReadAsync(null, cancellationToken))
            .Topics.Where(topic => !topic.IsInternal && topic.Name != CanaryTopic.Name && selection.Matches(topic.Name))
            .OrderBy(topic => topic.Name, StringComparer.Ordinal);
        foreach (var topic in topics)
        {
            var error = new Error(topic.Error);
            if (!error.IsError)
                partitions.AddRange(topic.Partitions.Select(view => new PartitionId(topic.Name, view.Id)));
            else if (!KafkaErrors.IsNoSuchTopic(error))
                throw KafkaErrors.ToException($"describe topic {topic.Name}", error);
        }

        return partitions;
    }

    /// <inheritdoc cref="IKafkaAdmin.AlterTopicConfigAsync"/>
    public Task AlterConfigAsync(
        string name,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) => _configChanges.RequestAsync(new TopicConfigChange(name, changes), cancellationToken);

    private async Task<ImmutableSortedDictionary<string, TopicView>> DescribeAllAsync(
        CancellationToken cancellationToken
    )
    {
        var listing = await _listAll(cancellationToken);
        return listing.Unreadable.IsEmpty ? listing.Topics : throw listing.Unreadable.Values.First();
    }

    private async Task<TopicListing> ListAllAsync()
    {
        var topics = await ReadAsync(names: null);
        var unreadable = topics
            .Where(topic => topic.Value.Failure is { IsRejection: true })
            .ToImmutableDictionary(topic => topic.Key, topic => topic.Value.Failure!, StringComparer.Ordinal);
        var readable = Select(topics, topics.Keys.Where(name => !unreadable.ContainsKey(name)));
        return new TopicListing(readable.GetOrThrow()) { Unreadable = unreadable };
    }

    private async Task<IReadOnlyList<CallResult<ImmutableSortedDictionary<string, TopicView>>>> DescribeNamedAsync(
        IReadOnlyList<IReadOnlyCollection<string>> calls
    )
    {
        var topics = await ReadAsync([.. calls.SelectMany(names => names).Distinct(StringComparer.Ordinal)]);
        return [.. calls.Select(names => Select(topics, names))];
    }

    /// <summary>
    /// Reads topics on behalf of several callers, so no caller can cancel it. Each request has a timeout.
    /// </summary>
    /// <returns>The view or the failure of each topic. A topic that does not exist has no entry.</returns>
    private async Task<Dictionary<string, CallResult<TopicView>>> ReadAsync(IReadOnlyCollection<string>? names)
    {
        var results = new Dictionary<string, CallResult<TopicView>>(StringComparer.Ordinal);
        var existing = new Dictionary<string, TopicMetadataResponse>(StringComparer.Ordinal);
        foreach (var topic in (await _metadata.ReadAsync(names, CancellationToken.None)).Topics)
        {
            if (topic.Error != ErrorCode.NoError)
                AddFailure(results, "describe topic", topic.Name, new Error(topic.Error));
            else if (names is not null || (!topic.IsInternal && topic.Name != CanaryTopic.Name))
                existing[topic.Name] = topic;
        }

        foreach (var batch in existing.Keys.Chunk(MaxTopicsPerConfigRequest))
        {
            var request = ConfigsMessage.ForTopicOverrides(batch);
            foreach (var config in await _metadata.RequestAsync(request, CancellationToken.None))
            {
                if (config.Error.IsError)
                    AddFailure(results, "describe the configuration of topic", config.Name, config.Error);
                else if (existing.TryGetValue(config.Name, out var topic))
                    results[topic.Name] = new(
                        new TopicView(topic.Name, topic.Partitions, ToOverrides(config)) { Id = topic.Id }
                    );
            }
        }

        return results;
    }

    private static void AddFailure(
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
    private static CallResult<ImmutableSortedDictionary<string, TopicView>> Select(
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

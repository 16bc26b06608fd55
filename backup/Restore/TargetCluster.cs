using Confluent.Kafka;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Clients.Kafka.Protocol.Configs;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Restore;

/// <summary>
/// Checks, creates, configures and deletes the topics of a restore. Every method can be repeated. Thread-safe.
/// </summary>
internal sealed class TargetCluster(ClusterClient client, TimeProvider time)
{
    private const int MaxTopicsInRequest = 100;

    /// <summary>The controller rejects a request that needs more than 10,000 metadata records.</summary>
    private const int MaxPartitionsInRequest = 2000;

    private const ErrorCode UnknownTopicId = (ErrorCode)100;

    /// <summary>Reads one offset of each partition.</summary>
    /// <exception cref="BackupException">Any partition is unavailable.</exception>
    public async Task<Dictionary<PartitionId, long>> ListOffsetsAsync(
        IEnumerable<LivePartition> partitions,
        OffsetKind kind,
        CancellationToken cancellationToken
    )
    {
        var results = await client.ListOffsetsAsync(partitions, kind, cancellationToken);
        return results.ToDictionary(
            result => result.Key,
            result =>
                result.Value.Failure is { } failure ? throw ClusterClient.ToException(failure) : result.Value.Value
        );
    }

    /// <summary>Returns the first offset and the end offset of each partition.</summary>
    public async Task<Dictionary<PartitionId, (long Start, long End)>> ListRangesAsync(
        IEnumerable<LiveTopic> topics,
        CancellationToken cancellationToken
    )
    {
        var partitions = topics.SelectMany(topic => topic.Partitions).ToList();
        var starts = await ListOffsetsAsync(partitions, OffsetKind.LogStart, cancellationToken);
        var ends = await ListOffsetsAsync(partitions, OffsetKind.HighWatermark, cancellationToken);
        return starts.ToDictionary(start => start.Key, start => (start.Value, ends[start.Key]));
    }

    /// <summary>Returns the end offset of each partition.</summary>
    /// <exception cref="BackupException">A topic has records.</exception>
    public async Task<Dictionary<PartitionId, long>> RequireEmptyAsync(
        IEnumerable<LiveTopic> topics,
        CancellationToken cancellationToken
    )
    {
        var ranges = await ListRangesAsync(topics, cancellationToken);
        var used = ranges.Where(range => range.Value.End > range.Value.Start).Select(range => range.Key.Topic);
        var names = used.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal).ToList();
        if (names.Count == 0)
            return ranges.ToDictionary(range => range.Key, range => range.Value.End);
        var subject = names.Count == 1 ? $"Topic {names[0]} has" : $"Topics {RestoreErrors.List(names)} have";
        throw new BackupException(
            BackupReasons.TargetNotEmpty,
            $"{subject} records in the target cluster, and a restore writes only to empty topics. "
                + "Restore under another name, exclude the topic, or delete it first."
        );
    }

    /// <summary>Checks that Kafka would add the partitions that existing topics lack.</summary>
    public async Task ValidatePartitionsAsync(
        IEnumerable<TargetTopic> topics,
        LiveCluster live,
        CancellationToken cancellationToken
    )
    {
        foreach (var topic in topics.Where(topic => LacksPartitions(topic, live)))
            await AddPartitionsAsync(topic, validateOnly: true, cancellationToken);
    }

    /// <summary>
    /// Creates the missing topics with the overlay, adds missing partitions, and waits until every leader is ready.
    /// </summary>
    /// <param name="live">The current state of the topics.</param>
    /// <returns>A state that has all the topics.</returns>
    public async Task<LiveCluster> CreateAsync(
        IReadOnlyList<TargetTopic> topics,
        LiveCluster live,
        string? compression,
        CancellationToken cancellationToken
    )
    {
        var missing = topics.Where(topic => !live.Topics.ContainsKey(topic.Name)).ToList();
        var small = topics.Where(topic => LacksPartitions(topic, live)).ToList();
        if (missing.Count == 0 && small.Count == 0)
            return live;

        var created = missing.Select(topic => topic.ToNew(topic.WithOverlay(compression)));
        await SendCreateAsync(created, cancellationToken);
        foreach (var topic in small)
            await AddPartitionsAsync(topic, validateOnly: false, cancellationToken);
        await Propagation.WaitAsync(FindUnavailableAsync, time, cancellationToken);
        return live;

        async Task<string?> FindUnavailableAsync()
        {
            live = await client.DescribeAsync([.. topics.Select(topic => topic.Name)], cancellationToken);
            foreach (var topic in topics)
            {
                if ((live.Topics.GetValueOrDefault(topic.Name)?.Partitions.Length ?? 0) < topic.Partitions)
                    return $"topic {topic.Name} was not created in time";
            }

            var partitions = missing.Concat(small).SelectMany(topic => live.Topics[topic.Name].Partitions);
            var offsets = await client.ListOffsetsAsync(partitions, OffsetKind.HighWatermark, cancellationToken);
            return offsets.Values.FirstOrDefault(offset => offset.Failure is not null).Failure?.Message;
        }
    }

    /// <summary>Applies the overlay to the topics that do not have it, and waits for every broker.</summary>
    public async Task ApplyOverlayAsync(
        IReadOnlyList<TargetTopic> topics,
        string? compression,
        CancellationToken cancellationToken
    )
    {
        var current = await client.DescribeConfigsAsync(topics.Select(topic => topic.Name), cancellationToken);
        var changes = new List<TopicConfigChange>();
        foreach (var topic in topics)
        {
            var overrides = current.GetValueOrDefault(topic.Name)?.Overrides;
            var differing = topic
                .WithOverlay(compression)
                .Where(setting => overrides?.GetValueOrDefault(setting.Key) != setting.Value)
                .ToDictionary(setting => setting.Key, string? (setting) => setting.Value, StringComparer.Ordinal);
            if (differing.Count > 0)
                changes.Add(new TopicConfigChange(topic.Name, differing));
        }

        await AlterAsync(changes, cancellationToken);
        if (changes.Count > 0)
            await Propagation.WaitAsync(
                () => FindWithoutOverlayAsync(changes, cancellationToken),
                time,
                cancellationToken
            );
    }

    /// <summary>Gives the topics their final configuration.</summary>
    public Task LiftOverlayAsync(IEnumerable<TargetTopic> topics, CancellationToken cancellationToken) =>
        AlterAsync(
            topics.Select(topic => new TopicConfigChange(
                topic.Name,
                TopicConfigs.ChangesToLift(topic.Configuration, topic.HasLegacyTimestamps)
            )),
            cancellationToken
        );

    /// <summary>Deletes topics. A topic that no longer exists is not an error.</summary>
    public async Task DeleteAsync(IEnumerable<LiveTopic> topics, CancellationToken cancellationToken)
    {
        foreach (var chunk in topics.Chunk(MaxTopicsInRequest))
        {
            foreach (var (_, id, error) in await client.SendAnyAsync(TopicMessages.Delete(chunk), cancellationToken))
            {
                if (!error.IsError || error.Code is UnknownTopicId or ErrorCode.UnknownTopicOrPart)
                    continue;
                var name = chunk.FirstOrDefault(topic => topic.Id == id)?.Name;
                throw RestoreErrors.FromKafka($"delete topic {name}", error, "Delete the topic with another client.");
            }
        }
    }

    /// <summary>Groups topics so that the controller accepts each request.</summary>
    public static IEnumerable<List<NewTopic>> SplitIntoRequests(IEnumerable<NewTopic> topics)
    {
        var request = new List<NewTopic>();
        foreach (var topic in topics)
        {
            var partitions = request.Sum(other => other.Partitions) + topic.Partitions;
            if (request.Count == MaxTopicsInRequest || (request.Count > 0 && partitions > MaxPartitionsInRequest))
            {
                yield return request;
                request = [];
            }

            request.Add(topic);
        }

        if (request.Count > 0)
            yield return request;
    }

    private static bool LacksPartitions(TargetTopic topic, LiveCluster live) =>
        live.Topics.GetValueOrDefault(topic.Name)?.Partitions.Length < topic.Partitions;

    private async Task SendCreateAsync(IEnumerable<NewTopic> topics, CancellationToken cancellationToken)
    {
        foreach (var request in SplitIntoRequests(topics))
        {
            var results = await client.SendAnyAsync(
                TopicMessages.Create(request, validateOnly: false),
                cancellationToken
            );
            foreach (var (topic, error, _) in results)
            {
                // The caller checks that the topic is empty, whichever client created it.
                if (!error.IsError || error.Code == ErrorCode.TopicAlreadyExists)
                    continue;
                throw RestoreErrors.FromKafka(
                    $"create topic {topic}",
                    error,
                    "Choose another name, or create the topic with a suitable configuration before the restore."
                );
            }
        }
    }

    private async Task AddPartitionsAsync(TargetTopic topic, bool validateOnly, CancellationToken cancellationToken)
    {
        var request = TopicMessages.AddPartitions(topic.Name, topic.Partitions, validateOnly);
        var error = await client.SendAnyAsync(request, cancellationToken);

        // InvalidPartitions means that the topic already has that many.
        if (error.IsError && error.Code != ErrorCode.InvalidPartitions)
            throw RestoreErrors.FromKafka(request.Operation, error, $"Give the topic {topic.Partitions} partitions.");
    }

    private async Task AlterAsync(IEnumerable<TopicConfigChange> changes, CancellationToken cancellationToken)
    {
        foreach (var chunk in changes.Chunk(MaxTopicsInRequest))
        {
            foreach (var result in await client.SendAnyAsync(AlterConfigsMessage.ForTopics(chunk), cancellationToken))
            {
                if (result.Failure is not null)
                    throw ClusterClient.ToException(result.Failure);
            }
        }
    }

    private async Task<string?> FindWithoutOverlayAsync(
        List<TopicConfigChange> changes,
        CancellationToken cancellationToken
    )
    {
        var cluster = await client.DescribeAsync([], cancellationToken);
        foreach (var broker in cluster.Brokers)
        {
            foreach (var names in changes.Select(change => change.Name).Chunk(MaxTopicsInRequest))
            {
                var topics = await client.SendAsync(broker, ConfigsMessage.ForTopicOverrides(names), cancellationToken);
                if (topics.FirstOrDefault(topic => !HasOverlay(topic)) is { } stale)
                    return $"broker {broker.Id} has not applied the configuration of topic {stale.Name}";
            }
        }

        return null;

        static bool HasOverlay(ConfigsResponse topic) =>
            TopicConfigs.HasOverlay(
                topic.Settings.ToDictionary(
                    setting => setting.Name,
                    setting => setting.Value ?? "",
                    StringComparer.Ordinal
                )
            );
    }
}

using Confluent.Kafka;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Clients.Kafka.Protocol.Configs;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Restore;

/// <summary>
/// Reduces the configuration of target topics to what the cluster accepts, with and without the overlay. It sends only
/// requests that Kafka validates and does not apply. Not thread-safe.
/// </summary>
/// <param name="live">The targets that exist.</param>
/// <param name="compression">The codec of the overlay, or null.</param>
internal sealed class ConfigNegotiation(ClusterClient client, LiveCluster live, string? compression)
{
    private readonly List<(string Topic, string Key, string Reason)> _dropped = [];

    /// <summary>One warning for each dropped key, so that many topics do not displace the other warnings.</summary>
    public IEnumerable<string> Warnings =>
        from entry in _dropped
        group entry by entry.Key into entries
        let topics = RestoreErrors.List(entries.Select(entry => entry.Topic))
        let subject = entries.Count() == 1 ? $"Topic {topics} does" : $"Topics {topics} do"
        select $"{subject} not get {entries.Key}, which the target rejects: {entries.First().Reason.TrimEnd('.')}.";

    /// <summary>Returns the topics in the same order.</summary>
    /// <exception cref="BackupException">Kafka rejects a topic whatever its configuration is.</exception>
    public async Task<List<TargetTopic>> RunAsync(List<TargetTopic> topics, CancellationToken cancellationToken)
    {
        var errors = await ValidateAsync(topics, cancellationToken);
        if (errors.Count > 0 && await LacksTimestampKeysAsync(topics[0], cancellationToken))
        {
            topics = topics.ConvertAll(topic => topic with { HasLegacyTimestamps = true });
            errors = await ValidateAsync(topics, cancellationToken);
        }

        var accepted = new List<TargetTopic>();
        foreach (var topic in topics)
            accepted.Add(
                errors.TryGetValue(topic.Name, out var error)
                    ? await ReduceAsync(topic, error, cancellationToken)
                    : topic
            );
        return accepted;
    }

    private static TargetTopic Without(TargetTopic topic, IEnumerable<string> keys)
    {
        var remaining = topic.Configuration.ExceptBy(keys, setting => setting.Key, StringComparer.Ordinal);
        return topic with { Configuration = remaining.ToDictionary(StringComparer.Ordinal) };
    }

    private static BackupException Rejected(string topic, Error error) =>
        RestoreErrors.FromKafka(
            $"create or configure topic {topic}",
            error,
            "Check the name and your permissions. The cluster must also allow the temporary configuration of a "
                + "restore, which has no limit on retention and a max.message.bytes of 100 MiB."
        );

    private async Task<bool> LacksTimestampKeysAsync(TargetTopic topic, CancellationToken cancellationToken)
    {
        var errors = await ValidateAsync([Without(topic, topic.Configuration.Keys)], cancellationToken);
        return errors.Values.Any(error =>
            TopicConfigs.TimestampKeys.Any(key => error.Reason.Contains(key, StringComparison.Ordinal))
        );
    }

    /// <summary>
    /// Drops keys until Kafka accepts the topic, and then adds back those that were not the cause. An error does not
    /// always name its key. If two keys conflict, the one that determines the retention stays.
    /// </summary>
    private async Task<TargetTopic> ReduceAsync(TargetTopic topic, Error first, CancellationToken cancellationToken)
    {
        var dropped = new List<string>();
        for (var error = first; error is not null; error = await ValidateWithoutAsync(dropped))
        {
            var suspect = topic
                .Configuration.Keys.Except(dropped, StringComparer.Ordinal)
                .OrderBy(key => DeclaredTopic.Keys.Contains(key, StringComparer.Ordinal))
                .ThenByDescending(key => error.Reason.Contains(key, StringComparison.Ordinal))
                .ThenBy(key => key, StringComparer.Ordinal)
                .FirstOrDefault();
            dropped.Add(suspect ?? throw Rejected(topic.Name, error));
        }

        foreach (var key in Enumerable.Reverse(dropped).ToList())
        {
            if (await ValidateWithoutAsync(dropped.Where(other => other != key)) is { } error)
                _dropped.Add((topic.Name, key, error.Reason));
            else
                dropped.Remove(key);
        }

        return Without(topic, dropped);

        async Task<Error?> ValidateWithoutAsync(IEnumerable<string> keys) =>
            (await ValidateAsync([Without(topic, keys)], cancellationToken)).GetValueOrDefault(topic.Name);
    }

    /// <summary>Returns the errors that another configuration may avoid, by topic, and throws the others.</summary>
    private async Task<Dictionary<string, Error>> ValidateAsync(
        List<TargetTopic> topics,
        CancellationToken cancellationToken
    )
    {
        var during = await SendAsync(
            topics.Select(topic => topic.ToNew(topic.WithOverlay(compression))),
            cancellationToken
        );
        var after = await SendAsync(topics.Select(topic => topic.ToNew(topic.Configuration)), cancellationToken);
        var errors = new Dictionary<string, Error>(StringComparer.Ordinal);
        foreach (var (topic, error) in during.Concat(after).Where(result => result.Error.IsError))
        {
            if (error.Code is not (ErrorCode.InvalidConfig or ErrorCode.PolicyViolation or ErrorCode.InvalidRequest))
                throw Rejected(topic, error);
            errors.TryAdd(topic, error);
        }

        return errors;
    }

    private async Task<List<(string Topic, Error Error)>> SendAsync(
        IEnumerable<NewTopic> topics,
        CancellationToken cancellationToken
    )
    {
        var results = new List<(string, Error)>();
        var byExistence = topics.ToLookup(topic => live.Topics.ContainsKey(topic.Name));
        foreach (var chunk in TargetCluster.SplitIntoRequests(byExistence[false]))
        {
            var created = await client.SendAnyAsync(TopicMessages.Create(chunk, validateOnly: true), cancellationToken);
            results.AddRange(created.Select(result => (result.Topic, result.Error)));
        }

        foreach (var chunk in TargetCluster.SplitIntoRequests(byExistence[true]))
        {
            var request = AlterConfigsMessage.ForTopics(chunk.ConvertAll(ToChange), validateOnly: true);
            foreach (var (topic, result) in chunk.Zip(await client.SendAnyAsync(request, cancellationToken)))
            {
                if (result.Failure is { } failure)
                    results.Add(
                        (topic.Name, new Error((ErrorCode?)failure.Code ?? ErrorCode.Unknown, failure.Message))
                    );
            }
        }

        return results;
    }

    private static TopicConfigChange ToChange(NewTopic topic)
    {
        var keys = topic.Config.Keys.Union(DeclaredTopic.Keys, StringComparer.Ordinal);
        return new(
            topic.Name,
            keys.ToDictionary(key => key, string? (key) => topic.Config.GetValueOrDefault(key), StringComparer.Ordinal)
        );
    }
}

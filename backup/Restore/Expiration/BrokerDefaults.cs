using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Clients.Kafka.Protocol.Configs;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;
using static GitOpsKafka.Backup.Restore.Expiration.CleanupSettings;

namespace GitOpsKafka.Backup.Restore.Expiration;

/// <summary>Reads what the topics of a cluster inherit from its brokers. Thread-safe.</summary>
internal sealed class BrokerDefaults(ClusterClient client)
{
    private const int MaxSampledTopics = 100;

    /// <summary>The broker keys of the durations, in the order of their precedence.</summary>
    private static readonly (string Key, string BrokerKey, long Milliseconds)[] DurationKeys =
    [
        (AgeKey, "log.retention.ms", 1),
        (AgeKey, "log.retention.minutes", 60_000),
        (AgeKey, "log.retention.hours", 3_600_000),
        (CompactionLagKey, "log.cleaner.min.compaction.lag.ms", 1),
        (SegmentAgeKey, "log.roll.ms", 1),
        (SegmentAgeKey, "log.roll.hours", 3_600_000),
    ];

    /// <summary>Returns the defaults that brokers report. Those that the client may not read are unknown.</summary>
    public async Task<CleanupSettings> ReadAsync(IEnumerable<BrokerView> brokers, CancellationToken cancellationToken)
    {
        var all = await Task.WhenAll(brokers.Select(broker => ReadBrokerAsync(broker, cancellationToken)));

        // Any broker can lead a restored partition, so the value that deletes most applies.
        var strictest = all.SelectMany(settings => settings.Values)
            .GroupBy(setting => setting.Key, setting => setting.Value, StringComparer.Ordinal)
            .ToDictionary(values => values.Key, values => Strictest(values.Key, [.. values]), StringComparer.Ordinal);
        var defaults = new CleanupSettings(strictest);
        return strictest.Count == Keys.Count ? defaults : defaults.Or(await ReadTopicsAsync(cancellationToken));
    }

    /// <summary>
    /// Returns the defaults in a response to CreateTopics. They are a last resort, because a KRaft controller derives
    /// them from its own properties, which can differ from those of the brokers.
    /// </summary>
    /// <param name="missing">A topic that does not exist.</param>
    public async Task<CleanupSettings> ReadControllerAsync(TargetTopic missing, CancellationToken cancellationToken)
    {
        var config = missing.Configuration.ExceptBy(Keys, setting => setting.Key, StringComparer.Ordinal);
        var probe = new NewTopic(
            missing.Name,
            missing.Partitions,
            missing.ReplicationFactor,
            config.ToDictionary(StringComparer.Ordinal)
        );
        var results = await client.SendAnyAsync(TopicMessages.Create([probe], validateOnly: true), cancellationToken);
        return Unknown.With(results.SelectMany(result => result.Config), "the defaults of the target's controller");
    }

    private static EffectiveValue Strictest(string key, List<EffectiveValue> values)
    {
        if (key != PolicyKey)
            return values.MinBy(value => ParseLimit(value.Value))!;
        var distinct = values.DistinctBy(value => value.Value, StringComparer.Ordinal).ToList();
        var policies = distinct.SelectMany(value => value.Value.Split(',')).Distinct(StringComparer.Ordinal);
        return new EffectiveValue(
            string.Join(',', policies),
            string.Join(" and ", distinct.Select(value => value.Origin))
        );
    }

    private async Task<CleanupSettings> ReadBrokerAsync(BrokerView broker, CancellationToken cancellationToken)
    {
        var request = ConfigsMessage.ForBroker(broker.Id);
        var response = (await client.SendAsync(broker, request, cancellationToken))[0];
        if (
            response.Error.Code
            is ErrorCode.ClusterAuthorizationFailed
                or ErrorCode.InvalidRequest
                or ErrorCode.PolicyViolation
        )
            return Unknown;
        if (response.Error.IsError)
            throw RestoreErrors.FromKafka(request.Operation, response.Error, "Check the log of the broker.");

        var config = response.Settings.ToDictionary(
            setting => setting.Name,
            setting => setting.Value,
            StringComparer.Ordinal
        );
        var values = new Dictionary<string, EffectiveValue>(StringComparer.Ordinal);
        foreach (var key in Keys)
        {
            var brokerKey = key == CompressionKey ? key : $"log.{key}";
            if (config.GetValueOrDefault(brokerKey) is { } value)
                Add(key, brokerKey, value);
        }

        foreach (var (key, brokerKey, unit) in DurationKeys)
        {
            if (long.TryParse(config.GetValueOrDefault(brokerKey), CultureInfo.InvariantCulture, out var count))
                Add(key, brokerKey, Math.Max(count * unit, -1).ToString(CultureInfo.InvariantCulture));
        }

        return new CleanupSettings(values);

        void Add(string key, string brokerKey, string value) =>
            values.TryAdd(key, new EffectiveValue(value, $"{brokerKey} of the target's broker {broker.Id}"));
    }

    /// <summary>Reads the defaults from any topics that the client may describe.</summary>
    private async Task<CleanupSettings> ReadTopicsAsync(CancellationToken cancellationToken)
    {
        var live = await client.DescribeAsync(topics: null, cancellationToken);
        if (live.Topics.Count == 0)
            return Unknown;
        var request = ConfigsMessage.ForTopics([.. live.Topics.Keys.Take(MaxSampledTopics)]);
        var inherited = (await client.SendAnyAsync(request, cancellationToken))
            .SelectMany(topic => topic.Settings)
            .Where(setting => setting is { Source: not ConfigSource.DynamicTopicConfig, Value: not null })
            .Select(setting => KeyValuePair.Create(setting.Name, setting.Value!));
        return Unknown.With(inherited, "the defaults of the target's brokers");
    }
}

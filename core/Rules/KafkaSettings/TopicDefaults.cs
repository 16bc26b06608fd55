namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>
/// Derives from a broker configuration the topic settings that decide when Kafka deletes records. Pure. Source:
/// <c>ServerTopicConfigSynonyms</c> of Kafka, whose defaults for these keys are the same in all supported releases.
/// </summary>
internal static class TopicDefaults
{
    private static readonly (string Key, string BrokerKey, string Value)[] Synonyms =
    [
        ("cleanup.policy", "log.cleanup.policy", "delete"),
        ("delete.retention.ms", "log.cleaner.delete.retention.ms", "86400000"),
        ("max.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms", "9223372036854775807"),
        ("message.timestamp.type", "log.message.timestamp.type", "CreateTime"),
        ("min.cleanable.dirty.ratio", "log.cleaner.min.cleanable.ratio", "0.5"),
        ("min.compaction.lag.ms", "log.cleaner.min.compaction.lag.ms", "0"),
        ("retention.bytes", "log.retention.bytes", "-1"),
        ("retention.ms", "log.retention.ms", "604800000"),
        ("segment.bytes", "log.segment.bytes", "1073741824"),
        ("segment.index.bytes", "log.index.size.max.bytes", "10485760"),
        ("segment.jitter.ms", "log.roll.jitter.ms", "0"),
        ("segment.ms", "log.roll.ms", "604800000"),
        ("unclean.leader.election.enable", "unclean.leader.election.enable", "false"),
    ];

    /// <summary>The keys in coarser units. The finest unit that is set takes precedence.</summary>
    private static readonly (string Key, string BrokerKey, long Milliseconds)[] CoarserUnits =
    [
        ("retention.ms", "log.retention.minutes", 60_000),
        ("retention.ms", "log.retention.hours", 3_600_000),
        ("segment.jitter.ms", "log.roll.jitter.hours", 3_600_000),
        ("segment.ms", "log.roll.hours", 3_600_000),
    ];

    /// <summary>Each topic setting with each broker setting from which its default derives.</summary>
    public static IEnumerable<(string Key, string BrokerKey)> Sources =>
        Synonyms
            .Select(synonym => (synonym.Key, synonym.BrokerKey))
            .Concat(CoarserUnits.Select(unit => (unit.Key, unit.BrokerKey)));

    /// <summary>Returns a value for each key, which is Kafka's default unless the brokers set one.</summary>
    public static Dictionary<string, string> Of(IReadOnlyDictionary<string, string> brokerConfig)
    {
        var defaults = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (key, brokerKey, _) in Synonyms)
        {
            if (brokerConfig.TryGetValue(brokerKey, out var value))
                defaults[key] = value;
        }

        foreach (var (key, brokerKey, unit) in CoarserUnits)
        {
            if (int.TryParse(brokerConfig.GetValueOrDefault(brokerKey), CultureInfo.InvariantCulture, out var count))
                defaults.TryAdd(key, Math.Max(count * unit, -1).ToString(CultureInfo.InvariantCulture));
        }

        foreach (var (key, _, value) in Synonyms)
            defaults.TryAdd(key, value);
        return defaults;
    }
}

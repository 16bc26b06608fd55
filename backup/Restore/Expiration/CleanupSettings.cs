namespace GitOpsKafka.Backup.Restore.Expiration;

/// <summary>The configuration that determines which records of a topic Kafka deletes. Immutable.</summary>
/// <param name="Values">The values by topic configuration key. A missing key is unknown.</param>
internal sealed record CleanupSettings(IReadOnlyDictionary<string, EffectiveValue> Values)
{
    public const string PolicyKey = "cleanup.policy";
    public const string AgeKey = "retention.ms";
    public const string SizeKey = "retention.bytes";
    public const string SegmentAgeKey = "segment.ms";
    public const string SegmentSizeKey = "segment.bytes";
    public const string CompactionLagKey = "min.compaction.lag.ms";
    public const string CompressionKey = "compression.type";
    public const string BackupOrigin = "the topic's configuration in the backup";
    public const long Unlimited = long.MaxValue;

    public static IReadOnlyList<string> Keys { get; } =
    [PolicyKey, AgeKey, SizeKey, SegmentAgeKey, SegmentSizeKey, CompactionLagKey, CompressionKey];

    public static CleanupSettings Unknown { get; } =
        new(new Dictionary<string, EffectiveValue>(StringComparer.Ordinal));

    public static CleanupSettings KafkaDefaults { get; } =
        Unknown.With(
            [
                new(PolicyKey, "delete"),
                new(AgeKey, "604800000"),
                new(SizeKey, "-1"),
                new(SegmentAgeKey, "604800000"),
                new(SegmentSizeKey, "1073741824"),
                new(CompactionLagKey, "0"),
                new(CompressionKey, "producer"),
            ],
            "Kafka's defaults"
        );

    public bool Compacts => this[PolicyKey]?.Contains("compact", StringComparison.Ordinal) == true;

    public bool Deletes => this[PolicyKey]?.Contains("delete", StringComparison.Ordinal) == true;

    public string? this[string key] => Values.GetValueOrDefault(key)?.Value;

    /// <summary>Returns what applied to a topic in the source, as far as its checkpoint records it.</summary>
    public static CleanupSettings OfSource(TopicState topic) =>
        Unknown
            .With([new(PolicyKey, topic.IsCompacted ? "compact" : "delete")], BackupOrigin)
            .With(topic.Defaults ?? Enumerable.Empty<KeyValuePair<string, string>>(), "the brokers of the source")
            .With(TopicConfigs.WithoutOverlay(topic.Configuration), BackupOrigin);

    /// <summary>Returns what applies to a restored topic if the target has the same defaults as the source.</summary>
    public static CleanupSettings AssumedFor(TopicState topic) =>
        OfSource(topic).Or(KafkaDefaults).With(TopicConfigs.FromBackup(topic), BackupOrigin);

    /// <summary>Parses a limit. Kafka treats every negative number as no limit.</summary>
    public static long? ParseLimit(string? text)
    {
        if (!long.TryParse(text, CultureInfo.InvariantCulture, out var limit))
            return null;
        return limit < 0 ? Unlimited : limit;
    }

    /// <summary>Returns the limit of <see cref="AgeKey"/> or <see cref="SizeKey"/>, or null if it is unknown.</summary>
    public long? Limit(string key) => Deletes ? ParseLimit(this[key]) : Unlimited;

    /// <summary>Returns a copy in which the given configuration takes precedence.</summary>
    public CleanupSettings With(IEnumerable<KeyValuePair<string, string>> config, string origin)
    {
        var values = new Dictionary<string, EffectiveValue>(Values, StringComparer.Ordinal);
        foreach (var (key, value) in config.Where(setting => Keys.Contains(setting.Key, StringComparer.Ordinal)))
            values[key] = new EffectiveValue(value, origin);
        return new CleanupSettings(values);
    }

    /// <summary>Returns a copy whose unknown values come from other settings.</summary>
    public CleanupSettings Or(CleanupSettings fallback) =>
        new(
            Values
                .UnionBy(fallback.Values, value => value.Key, StringComparer.Ordinal)
                .ToDictionary(StringComparer.Ordinal)
        );

    /// <summary>Describes a known value and its origin.</summary>
    public string Describe(string key) => $"{key}={Values[key].Value} from {Values[key].Origin}";
}

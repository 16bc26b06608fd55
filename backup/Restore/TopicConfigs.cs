namespace GitOpsKafka.Backup.Restore;

/// <summary>Computes the configuration of a target topic during and after a restore. Pure.</summary>
internal static class TopicConfigs
{
    /// <summary>The values of <see cref="RestoreSettings.Compression"/>.</summary>
    public static readonly string[] Codecs = ["gzip", "snappy", "lz4", "zstd"];

    /// <summary>The limits on timestamps from Kafka 3.6 on (KIP-937).</summary>
    public static readonly string[] TimestampKeys =
    [
        "message.timestamp.after.max.ms",
        "message.timestamp.before.max.ms",
    ];

    private const string LegacyTimestampKey = "message.timestamp.difference.max.ms";
    private const string CompressionKey = "compression.type";

    /// <summary>Kafka 3 treats the largest long as unset, and then applies the limit that the key replaced.</summary>
    private const string Unlimited = "9223372036854775806";

    /// <summary>Below the default <c>max.message.bytes</c> and the default fetch size of consumers.</summary>
    private const int DefaultBatchBytes = 1_040_000;

    /// <summary>
    /// Keeps Kafka from deleting, compacting, rejecting or restamping records until they are verified. The batch limit
    /// is the default <c>socket.request.max.bytes</c>, because a record may have been compressed in the source.
    /// </summary>
    private static readonly Dictionary<string, string> Overlay = new(StringComparer.Ordinal)
    {
        ["cleanup.policy"] = "delete",
        ["max.message.bytes"] = "104857600",
        ["message.timestamp.after.max.ms"] = Unlimited,
        ["message.timestamp.before.max.ms"] = Unlimited,
        ["message.timestamp.type"] = "CreateTime",
        ["retention.bytes"] = "-1",
        ["retention.ms"] = "-1",
    };

    /// <summary>The overlay for Kafka 3.1 to 3.5.</summary>
    private static readonly Dictionary<string, string> LegacyOverlay = Overlay
        .ExceptBy(TimestampKeys, setting => setting.Key, StringComparer.Ordinal)
        .Append(new(LegacyTimestampKey, Unlimited))
        .ToDictionary(StringComparer.Ordinal);

    /// <summary>Replication throttles name the brokers of the source, and Kafka 4.0 removed the other keys.</summary>
    private static readonly string[] NotRestored =
    [
        "follower.replication.throttled.replicas",
        "leader.replication.throttled.replicas",
        "message.downconversion.enable",
        "message.format.version",
    ];

    /// <summary>Returns the backed-up configuration, as far as it applies to any cluster.</summary>
    public static Dictionary<string, string> FromBackup(TopicState topic)
    {
        var config = WithoutOverlay(topic.Configuration);
        foreach (var key in NotRestored)
            config.Remove(key);

        // The source may have had this policy as its broker default.
        if (topic.IsCompacted)
            config.TryAdd("cleanup.policy", "compact");
        return config;
    }

    /// <summary>Returns whether a configuration was read during an unfinished restore of its topic.</summary>
    public static bool HasOverlay(IReadOnlyDictionary<string, string> config) => FindOverlay(config) is not null;

    /// <summary>Returns a copy of a configuration, without the overlay if it has one.</summary>
    public static Dictionary<string, string> WithoutOverlay(IReadOnlyDictionary<string, string> config)
    {
        var overlay = FindOverlay(config) ?? [];
        return config.Where(setting => !overlay.ContainsKey(setting.Key)).ToDictionary(StringComparer.Ordinal);
    }

    /// <summary>Returns the configuration that a topic has while it is restored.</summary>
    /// <param name="config">The topic's own configuration.</param>
    /// <param name="compression">The codec with which the brokers compress the records, or null.</param>
    public static Dictionary<string, string> WithOverlay(
        IReadOnlyDictionary<string, string> config,
        string? compression,
        bool hasLegacyTimestamps = false
    )
    {
        var result = new Dictionary<string, string>(config, StringComparer.Ordinal);
        foreach (var (key, value) in OverlayFor(hasLegacyTimestamps))
            result[key] = value;
        if (compression is not null)
            result[CompressionKey] = compression;
        return result;
    }

    /// <summary>Returns the changes that remove any overlay. A null value deletes the key.</summary>
    /// <param name="config">The topic's own configuration.</param>
    public static Dictionary<string, string?> ChangesToLift(
        IReadOnlyDictionary<string, string> config,
        bool hasLegacyTimestamps
    ) =>
        OverlayFor(hasLegacyTimestamps)
            .Keys.Append(CompressionKey)
            .ToDictionary(key => key, string? (key) => config.GetValueOrDefault(key), StringComparer.Ordinal);

    /// <summary>Returns the size of the batches for a topic, which stays within the topic's own limits.</summary>
    public static int BatchBytes(IReadOnlyDictionary<string, string> config) =>
        (int)Math.Min(DefaultBatchBytes, MaxBatchBytes(config));

    /// <summary>Returns the size of the largest batch that a topic accepts.</summary>
    public static long MaxBatchBytes(IReadOnlyDictionary<string, string> config) =>
        Math.Min(
            Number(config, "max.message.bytes") ?? DefaultBatchBytes,
            Number(config, "segment.bytes") ?? long.MaxValue
        );

    /// <summary>Returns a numeric value, or null if the key is not set.</summary>
    public static long? Number(IReadOnlyDictionary<string, string> config, string key) =>
        long.TryParse(config.GetValueOrDefault(key), CultureInfo.InvariantCulture, out var value) ? value : null;

    private static Dictionary<string, string> OverlayFor(bool hasLegacyTimestamps) =>
        hasLegacyTimestamps ? LegacyOverlay : Overlay;

    private static Dictionary<string, string>? FindOverlay(IReadOnlyDictionary<string, string> config) =>
        Array.Find([Overlay, LegacyOverlay], overlay =>
            overlay.All(setting => config.GetValueOrDefault(setting.Key) == setting.Value)
        );
}

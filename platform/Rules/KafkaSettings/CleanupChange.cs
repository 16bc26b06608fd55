using static GitOpsKafka.Platform.Rules.KafkaSettings.SettingComparison;

namespace GitOpsKafka.Platform.Rules.KafkaSettings;

/// <summary>
/// Decides whether a change of topic settings lets Kafka delete records sooner. A missing key has an unknown default,
/// which may be any value. Immutable. Source: <c>UnifiedLog.deleteOldSegments</c>, <c>LogSegment.shouldRoll</c> and
/// <c>LogCleanerManager</c> of Kafka.
/// </summary>
/// <param name="areDefaults">
/// Whether these are the defaults of a cluster, whose topics can have any policy and retention.
/// </param>
internal sealed class CleanupChange(SettingComparison settings, bool areDefaults)
{
    public const string Policy = "cleanup.policy";
    public const string TimestampType = "message.timestamp.type";

    private const string Compression = "compression.type";
    private const string IndexBytes = "segment.index.bytes";
    private const string IndexInterval = "index.interval.bytes";
    private const string InternalSegmentBytes = "internal.segment.bytes";
    private const string RemoteStorage = "remote.storage.enable";
    private const string RetentionBytes = "retention.bytes";
    private const string SegmentBytes = "segment.bytes";
    private const string SegmentJitter = "segment.jitter.ms";
    private const string SegmentMs = "segment.ms";

    /// <summary>The size of an entry of the time index, which fills before the offset index.</summary>
    private const int IndexEntryBytes = 12;

    /// <summary>The level that zlib uses for its default, -1.</summary>
    private const int DefaultGzipLevel = 6;

    private static readonly string[] Codecs = ["gzip", "lz4", "zstd"];

    private static readonly string[] RetentionKeys = ["retention.ms", RetentionBytes];

    private static readonly string[] CompactionKeys =
    [
        "delete.retention.ms",
        "max.compaction.lag.ms",
        "min.cleanable.dirty.ratio",
        "min.compaction.lag.ms",
    ];

    /// <summary>The settings that this class rates.</summary>
    public static IReadOnlyList<string> Keys { get; } =
    [
        .. RetentionKeys,
        .. CompactionKeys,
        .. Codecs.Select(LevelOf),
        Compression,
        IndexBytes,
        IndexInterval,
        InternalSegmentBytes,
        Policy,
        RemoteStorage,
        SegmentBytes,
        SegmentJitter,
        SegmentMs,
        TimestampType,
    ];

    /// <summary>Whether the topic may not be compacted before the change, and may be compacted after it.</summary>
    public bool EnablesCompaction => settings.IsChanged(Policy) && Gains("compact");

    /// <summary>Returns the changed settings that let Kafka delete records sooner. May be empty.</summary>
    public IEnumerable<string> FindHarmfulKeys() => FindCandidates().Where(settings.IsChanged);

    private static string LevelOf(string codec) => $"compression.{codec}.level";

    /// <returns>Null if the policy is unknown.</returns>
    private static bool? HasPolicy(IReadOnlyDictionary<string, string> config, string policy) =>
        Items(config, Policy)?.Contains(policy, StringComparer.OrdinalIgnoreCase);

    private static decimal? SegmentSize(IReadOnlyDictionary<string, string> config) =>
        Limit(config, InternalSegmentBytes) ?? Limit(config, SegmentBytes);

    private static decimal? Level(IReadOnlyDictionary<string, string> config, string codec)
    {
        var level = Number(config, LevelOf(codec));
        return codec == "gzip" && level < 0 ? DefaultGzipLevel : level;
    }

    private IEnumerable<string> FindCandidates()
    {
        var after = settings.After;
        var hasRetention = areDefaults || RetentionKeys.Any(key => Limit(after, key) is not >= long.MaxValue);
        // RemoteLogManager applies the retention whatever the policy is.
        var deletes = areDefaults || HasPolicy(after, "delete") != false || Has(after, RemoteStorage, "true");
        var compacts = areDefaults || HasPolicy(after, "compact") != false;
        if (Gains("compact") || (Gains("delete") && hasRetention))
            yield return Policy;

        string[] keys =
        [
            .. deletes ? RetentionKeys.Where(MayFall) : [],
            .. compacts ? CompactionKeys.Where(MayFall) : [],
            .. compacts || (deletes && hasRetention) ? FindEarlierRolls() : [],
            .. deletes && Limit(after, RetentionBytes) < long.MaxValue ? FindWeakerCompression() : [],
        ];
        foreach (var key in keys)
            yield return key;

        // Disabling tiered storage deletes the remote segments.
        if (Has(settings.Before, RemoteStorage, "true") && !Has(after, RemoteStorage, "true"))
            yield return RemoteStorage;
    }

    /// <summary>Kafka deletes and compacts only closed segments, so earlier rolls release records sooner.</summary>
    private IEnumerable<string> FindEarlierRolls()
    {
        var (before, after) = settings;
        if (MayFall(SegmentMs))
            yield return SegmentMs;
        if ((SegmentSize(after) ?? 0) < (SegmentSize(before) ?? long.MaxValue))
        {
            yield return SegmentBytes;
            yield return InternalSegmentBytes;
        }

        // A full index closes a segment too. That matters only if it can be full before the segment is.
        var indexedBytes = (double?)Limit(after, IndexBytes) / IndexEntryBytes * (double?)Limit(after, IndexInterval);
        var isIndexLargeEnough = !areDefaults && indexedBytes >= (double?)SegmentSize(after);
        if (!isIndexLargeEnough && MayFall(IndexBytes))
            yield return IndexBytes;
        if (!isIndexLargeEnough && MayFall(IndexInterval))
            yield return IndexInterval;

        // Kafka subtracts the jitter from segment.ms, and a producer's timestamps can be older than the broker's.
        if (Limit(after, SegmentJitter) > (Limit(before, SegmentJitter) ?? 0))
            yield return SegmentJitter;
        if (!Has(before, TimestampType, "CreateTime") && !Has(after, TimestampType, "LogAppendTime"))
            yield return TimestampType;
    }

    /// <summary>If records take more space, fewer of them fit into <c>retention.bytes</c>.</summary>
    private IEnumerable<string> FindWeakerCompression()
    {
        var (before, after) = settings;
        // No other codec is expected to compress better than zstd.
        if (!Has(before, Compression, "uncompressed") && !Has(after, Compression, "zstd"))
            yield return Compression;
        foreach (var codec in Codecs)
        {
            if (Has(after, Compression, codec) && Level(after, codec) < Level(before, codec))
                yield return LevelOf(codec);
        }
    }

    private bool Gains(string policy) =>
        HasPolicy(settings.Before, policy) != true && HasPolicy(settings.After, policy) != false;

    private bool MayFall(string key) =>
        (Limit(settings.After, key) ?? 0) < (Limit(settings.Before, key) ?? long.MaxValue);
}

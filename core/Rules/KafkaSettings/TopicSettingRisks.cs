using System.Collections.Frozen;
using GitOpsKafka.Core.Approvals;

namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>Rates a change of the settings of a topic, or of their defaults. Pure.</summary>
internal static class TopicSettingRisks
{
    public const string MinInSyncReplicas = "min.insync.replicas";

    private const string DownConversion = "message.downconversion.enable";
    private const string MaxMessageBytes = "max.message.bytes";
    private const string TimestampType = "message.timestamp.type";
    private const string UncleanElection = "unclean.leader.election.enable";

    private static readonly string[] FlushKeys = ["flush.messages", "flush.ms"];

    private static readonly string[] TimestampLimits =
    [
        "message.timestamp.after.max.ms",
        "message.timestamp.before.max.ms",
        "message.timestamp.difference.max.ms",
    ];

    private static readonly string[] Harmless =
    [
        // The segment is already unreadable during this delay.
        "file.delete.delay.ms",
        "follower.replication.throttled.replicas",
        "leader.replication.throttled.replicas",
        // Kafka deletes a local segment only after it is uploaded, and ignores these limits while uploads are off.
        "local.retention.bytes",
        "local.retention.ms",
        "remote.log.copy.disable",
        // Kafka ignores it since inter-broker protocol 3.0.
        "message.format.version",
        "preallocate",
        // These decide only how soon Kafka removes the records that the retention or the compaction has given up.
        "index.interval.bytes",
        "internal.segment.bytes",
        "max.compaction.lag.ms",
        "min.cleanable.dirty.ratio",
        "segment.bytes",
        "segment.index.bytes",
        "segment.jitter.ms",
        "segment.ms",
        // These apply only to new records.
        "compression.gzip.level",
        "compression.lz4.level",
        "compression.type",
        "compression.zstd.level",
        TimestampType,
        // It takes effect only when remote.storage.enable is disabled, which is rated.
        "remote.log.delete.on.disable",
    ];

    /// <summary>The words by which a vendor's setting suggests that it deletes records.</summary>
    private static readonly string[] CleanupWords = ["cleanup", "compact", "delete", "retention", "ttl"];

    private static readonly FrozenSet<string> RatedKeys = FrozenSet.Create<string>(
        StringComparer.Ordinal,
        [
            .. CleanupChange.Keys,
            .. FlushKeys,
            .. TimestampLimits,
            .. Harmless,
            DownConversion,
            MaxMessageBytes,
            MinInSyncReplicas,
            UncleanElection,
        ]
    );

    /// <summary>
    /// The defaults that are assumed for an unknown cluster: those of the oldest Kafka, whose limits are the most
    /// permissive. Nothing is assumed about the settings that delete records.
    /// </summary>
    public static IReadOnlyDictionary<string, string> AssumedDefaults { get; } =
        DefaultsOf(new Dictionary<string, string>(), KafkaVersions.All[0])
            .Where(setting => !CleanupChange.Keys.Contains(setting.Key))
            .ToDictionary(StringComparer.Ordinal);

    /// <summary>Returns whether the effect of a topic setting is known.</summary>
    public static bool IsRated(string key) => RatedKeys.Contains(key);

    /// <summary>Returns the defaults that the brokers give to the settings of a topic.</summary>
    public static Dictionary<string, string> DefaultsOf(
        IReadOnlyDictionary<string, string> brokerConfig,
        KafkaVersion version
    )
    {
        var defaults = TopicDefaults.Of(brokerConfig);
        foreach (var definition in SettingTable.Of(SettingScope.Topic, version))
        {
            if ((brokerConfig.GetValueOrDefault(definition.BrokerName ?? "") ?? definition.Default) is { } value)
                defaults.TryAdd(definition.Name, value);
        }

        return defaults;
    }

    /// <param name="areDefaults">Whether the settings are the defaults of a cluster.</param>
    /// <param name="overrides">
    /// The settings of a topic after the change. An approval names any other as default.
    /// </param>
    public static IEnumerable<Hazard> Of(
        SettingComparison settings,
        bool areDefaults,
        IReadOnlyDictionary<string, string>? overrides = null
    )
    {
        var cleanup = new CleanupChange(settings, areDefaults);
        foreach (var key in cleanup.FindHarmfulKeys())
            yield return Hazard.Loss(settings.Describe(key), ResultOf(key));
        foreach (var key in FindLostDurability(settings))
            yield return new Hazard(RiskClass.Durability, settings.Describe(key));

        // A compacted topic rejects records without a key.
        if (cleanup.EnablesCompaction)
            yield return new Hazard(RiskClass.Availability, settings.Describe(CleanupChange.Policy));
        foreach (var key in FindStricterChecks(settings, areDefaults))
            yield return new Hazard(RiskClass.Availability, settings.Describe(key));

        foreach (var key in settings.ChangedKeys.Where(key => !IsRated(key)))
        {
            var mayDelete = Array.Exists(CleanupWords, word => key.Contains(word, StringComparison.Ordinal));
            var cause = $"the unknown key {key}";
            yield return mayDelete ? Hazard.Loss(cause, ResultOf(key)) : new Hazard(RiskClass.Availability, cause);
        }

        string ResultOf(string key) => Approval.OfSetting(key, (overrides ?? settings.After).GetValueOrDefault(key));
    }

    /// <summary>Returns the settings with which the failure of a broker can lose acknowledged records.</summary>
    private static IEnumerable<string> FindLostDurability(SettingComparison settings)
    {
        if (settings.Becomes(UncleanElection, "true"))
            yield return UncleanElection;
        if (settings.IsLowered(MinInSyncReplicas) && SettingComparison.Number(settings.After, MinInSyncReplicas) == 1)
            yield return MinInSyncReplicas;
        foreach (var key in FlushKeys.Where(settings.IsRaised))
            yield return key;
    }

    /// <summary>Returns the settings with which the brokers reject requests that they accept today.</summary>
    private static IEnumerable<string> FindStricterChecks(SettingComparison settings, bool areDefaults)
    {
        if (settings.IsRaised(MinInSyncReplicas))
            yield return MinInSyncReplicas;
        if (settings.IsLowered(MaxMessageBytes))
            yield return MaxMessageBytes;
        if (settings.Becomes(DownConversion, "false"))
            yield return DownConversion;

        // LogValidator checks only the timestamps that producers set.
        if (!areDefaults && SettingComparison.Has(settings.After, TimestampType, "LogAppendTime"))
            yield break;
        foreach (var key in TimestampLimits.Where(settings.IsLowered))
            yield return key;
    }
}

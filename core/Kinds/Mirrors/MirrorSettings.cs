using System.Text.RegularExpressions;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>
/// Builds the configuration of MirrorMaker's connectors. Pure. Source: MirrorSourceConfig and MirrorCheckpointConfig
/// of Kafka 3.9 and 4.x.
/// </summary>
public static class MirrorSettings
{
    /// <summary>
    /// The setting that references the revision of the Secret. Its value is not a boolean until the kubelet has mounted
    /// that revision, so Connect rejects the configuration instead of starting a connector with old credentials.
    /// </summary>
    internal const string RevisionSetting = "enabled";

    /// <summary>
    /// The defaults of a new mirror. An existing mirror keeps its version, because other settings would count as drift
    /// and restart its connectors.
    /// </summary>
    internal const int DefaultsVersion = 2;

    internal const string TopicDefaultsSetting = "use.defaults.from";

    public const string GroupSyncSetting = "sync.group.offsets.enabled";

    public const string TopicSyncSetting = "sync.topic.configs.enabled";

    private const string Package = "org.apache.kafka.connect.mirror";

    private const string ByteArrayConverter = "org.apache.kafka.connect.converters.ByteArrayConverter";

    /// <summary>
    /// Matches the topic settings that every Kafka knows. MirrorMaker copies settings when it creates a topic, and
    /// the target rejects the topic if one of them belongs to a vendor or to an older Kafka.
    /// </summary>
    private const string PortableTopicSettings =
        @"cleanup\.policy|compression\.type|(delete\.)?retention\.ms|retention\.bytes|max\.message\.bytes"
        + @"|(min|max)\.compaction\.lag\.ms|min\.cleanable\.dirty\.ratio|segment\.ms";

    /// <summary>The broker settings that are the defaults of the copied topic settings.</summary>
    private static readonly string[] TopicDefaultKeys =
    [
        .. TopicDefaults
            .Sources.Where(source => Regex.IsMatch(source.Key, $"^({PortableTopicSettings})$"))
            .Select(source => source.BrokerKey),
        "compression.type",
        "log.message.timestamp.after.max.ms",
        "message.max.bytes",
    ];

    /// <summary>
    /// The keys that <c>spec.config</c> may set. Any other key could redirect credentials, write to the source or make
    /// the lag wrong.
    /// </summary>
    public static ImmutableArray<string> TunableKeys { get; } =
    [
        "admin.timeout.ms",
        "config.properties.exclude",
        "consumer.auto.offset.reset",
        "consumer.client.rack",
        "consumer.fetch.max.bytes",
        "consumer.fetch.max.wait.ms",
        "consumer.fetch.min.bytes",
        "consumer.max.partition.fetch.bytes",
        "consumer.max.poll.records",
        "consumer.receive.buffer.bytes",
        "emit.checkpoints.interval.seconds",
        "metric.reporters",
        "offset.lag.max",
        "producer.override.batch.size",
        "producer.override.buffer.memory",
        "producer.override.compression.type",
        "producer.override.linger.ms",
        "producer.override.max.request.size",
        "producer.override.send.buffer.bytes",
        "prometheus.metrics.reporter.listener.enable",
        "refresh.groups.interval.seconds",
        "refresh.topics.interval.seconds",
        GroupSyncSetting,
        "sync.group.offsets.interval.seconds",
        TopicSyncSetting,
        "sync.topic.configs.interval.seconds",
        TopicDefaultsSetting,
    ];

    /// <summary>
    /// Returns whether a cluster sets its own default for a topic setting that MirrorMaker copies. MirrorMaker copies
    /// the source's defaults for all settings or for none, and Kafka's 7 days must not replace an archive's retention.
    /// </summary>
    public static bool HasOwnTopicDefaults(KafkaCluster target) => TopicDefaultKeys.Any(target.Spec.Config.ContainsKey);

    /// <summary>
    /// Returns whether the mirror continues at the end of a partition whose position is out of range.
    /// </summary>
    public static bool ResetsToEnd(KafkaMirror mirror) =>
        mirror.Spec.Config.TryGetValue("consumer.auto.offset.reset", out var reset)
        && !reset.Text.Trim().Equals("earliest", StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Returns whether MirrorMaker sets group offsets in the target, instead of only writing checkpoints.
    /// </summary>
    internal static bool SyncsGroups(KafkaMirrorSpec spec) => IsEnabled(spec, GroupSyncSetting) ?? true;

    /// <summary>Returns whether MirrorMaker keeps copying the settings of topics after it has created them.</summary>
    internal static bool SyncsTopics(KafkaMirrorSpec spec) => IsEnabled(spec, TopicSyncSetting) ?? false;

    public static bool IsTunable(string key) => TunableKeys.Contains(key);

    /// <summary>Returns whether Kafka Connect could take a part of the value for a config provider reference.</summary>
    internal static bool HasReference(string value) => value.Contains("${", StringComparison.Ordinal);

    internal static Dictionary<string, ConfigValue> ForSource(KafkaMirror mirror, MirrorConnection connection)
    {
        var settings = Common(mirror, connection);
        settings["refresh.topics.interval.seconds"] = "60";

        // MirrorMaker decompresses the records. Every consumer supports LZ4, which needs no native library.
        if (connection.DefaultsVersion >= 2)
            settings["producer.override.compression.type"] = "lz4";

        // Kafka 3 accepts any timestamp by default, and Kafka 4 none that is more than an hour ahead (KIP-1030).
        if (connection.CopiesTopicDefaults == true)
            settings[TopicDefaultsSetting] = "source";

        var copied = PortableTopicSettings;
        if (settings.ContainsKey(TopicDefaultsSetting) || mirror.Spec.Config.ContainsKey(TopicDefaultsSetting))
            copied += @"|message\.timestamp\.after\.max\.ms";
        settings["config.properties.exclude"] = $@"(?!({copied})\z).*";
        settings["replication.factor"] = ReplicationFactorOf(mirror);
        settings["offset-syncs.topic.replication.factor"] = ReplicationFactorOf(mirror);
        // KafkaTopics and KafkaUsers own the configuration and the ACLs. MirrorMaker would undo each drift correction.
        settings[TopicSyncSetting] = "false";
        settings["sync.topic.acls.enabled"] = "false";
        // Kafka 3.9 ignores this key, and copies a topic named heartbeats even if it is not selected.
        settings["heartbeats.replication.enabled"] = "false";
        return WithTuning(settings, mirror);
    }

    internal static Dictionary<string, ConfigValue> ForCheckpoints(KafkaMirror mirror, MirrorConnection connection)
    {
        var groups = MirrorSelection.GroupsOf(mirror);
        var settings = Common(mirror, connection);
        settings["groups"] = MirrorSelection.ToRegexList(groups.Include.DefaultIfEmpty("*"));
        settings["groups.exclude"] = MirrorSelection.ToRegexList(groups.Exclude);
        settings["checkpoints.topic.replication.factor"] = ReplicationFactorOf(mirror);
        settings["refresh.groups.interval.seconds"] = "60";
        settings["emit.checkpoints.interval.seconds"] = "10";
        settings[GroupSyncSetting] = "true";
        settings["sync.group.offsets.interval.seconds"] = "10";
        return WithTuning(settings, mirror);
    }

    private static Dictionary<string, string> Common(KafkaMirror mirror, MirrorConnection connection)
    {
        var topics = MirrorSelection.TopicsOf(mirror, connection);
        var policy = mirror.Spec.Naming == MirrorNaming.Identity ? "Identity" : "Default";
        var settings = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["source.cluster.alias"] = mirror.SourceAlias,
            ["target.cluster.alias"] = MirrorSelection.TargetAliasOf(mirror, connection),
            ["replication.policy.class"] = $"{Package}.{policy}ReplicationPolicy",
            ["topics"] = MirrorSelection.ToRegexList(topics.Include.DefaultIfEmpty("*")),
            ["topics.exclude"] = MirrorSelection.ToRegexList(topics.Exclude),
            ["key.converter"] = ByteArrayConverter,
            ["value.converter"] = ByteArrayConverter,
            ["header.converter"] = ByteArrayConverter,
            // Records of aborted transactions would become committed records in the target.
            ["consumer.isolation.level"] = "read_committed",
            // By default, MirrorMaker writes this topic to the source, and its consumer recreates deleted topics there.
            ["offset-syncs.topic.location"] = "target",
            ["consumer.allow.auto.create.topics"] = "false",
            [RevisionSetting] = ReferenceTo(mirror, MirrorSecret.RevisionKeyOf(connection.Revision)),
        };
        foreach (var key in connection.Settings)
            settings[key] = ReferenceTo(mirror, key);
        return settings;
    }

    /// <summary>Adds <c>spec.config</c>. It skips what the rules deny, in case the webhook was bypassed.</summary>
    private static Dictionary<string, ConfigValue> WithTuning(Dictionary<string, string> settings, KafkaMirror mirror)
    {
        foreach (var (key, value) in mirror.Spec.Config)
        {
            if (IsTunable(key) && !HasReference(value.Text))
                settings[key] = value.Text;
        }

        return settings.ToDictionary(pair => pair.Key, pair => new ConfigValue(pair.Value), StringComparer.Ordinal);
    }

    private static bool? IsEnabled(KafkaMirrorSpec spec, string key) =>
        bool.TryParse(spec.Config.GetValueOrDefault(key)?.Text, out var isEnabled) ? isEnabled : null;

    private static string ReferenceTo(KafkaMirror mirror, string key) =>
        $"${{secrets:{MirrorSecret.NameOf(mirror.Metadata.Name)}:{key}}}";

    /// <summary>The value -1 selects the brokers' default (KIP-464).</summary>
    private static string ReplicationFactorOf(KafkaMirror mirror) =>
        (mirror.Spec.ReplicationFactor ?? -1).ToString(CultureInfo.InvariantCulture);
}

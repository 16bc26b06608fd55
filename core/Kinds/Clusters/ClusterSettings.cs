using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>
/// Resolves the effective settings of a cluster: the configured value, or else that of <see cref="BrokerDefaults"/>, or
/// else Kafka's default.
/// </summary>
public static class ClusterSettings
{
    /// <summary>
    /// Returns <c>spec.config</c> together with the settings that <c>spec.tieredStorage</c> stands for.
    /// </summary>
    internal static IReadOnlyDictionary<string, ConfigValue> DeclaredConfig(this KafkaCluster cluster) =>
        TieredStorageSettings.AddTo(cluster.Spec);

    internal static Settings Settings(this KafkaCluster cluster) => new(cluster.DeclaredConfig());

    internal static KafkaVersion VersionOrNewest(this KafkaCluster cluster) =>
        KafkaVersions.Find(cluster.Spec.Version) ?? KafkaVersions.Newest;

    /// <summary>Returns whether the brokers of the cluster apply the setting without a restart.</summary>
    public static bool HasDynamicSetting(this KafkaCluster cluster, string name) =>
        DynamicSettings.IsDynamic(cluster.VersionOrNewest(), name);

    /// <summary>
    /// Returns the version of a cluster that can upgrade to later versions. Returns null if the version is invalid or
    /// the cluster uses ZooKeeper, which later versions do not support.
    /// </summary>
    internal static KafkaVersion? UpgradableVersion(this KafkaCluster cluster) =>
        cluster.Spec.Zookeeper is null ? KafkaVersions.Find(cluster.Spec.Version) : null;

    internal static long? EffectiveNumber(this KafkaCluster cluster, string name) =>
        cluster.Settings().Number(name) ?? BrokerDefaults.Number(cluster, name) ?? Default(cluster, name);

    /// <summary>
    /// Returns the retention of topics that do not override it, or -1 for unlimited retention. As with Kafka's
    /// <c>log.retention.ms</c>, the finest unit that is set takes precedence.
    /// </summary>
    internal static long RetentionMs(this KafkaCluster? cluster)
    {
        if (cluster is null)
            return 604_800_000;
        var settings = cluster.Settings();
        return settings.Number("log.retention.ms")
            ?? ToMilliseconds(settings.Number("log.retention.minutes"), 60_000)
            ?? ToMilliseconds(cluster.EffectiveNumber("log.retention.hours"), 3_600_000)
            ?? -1;
    }

    /// <summary>Returns the time after which topics that do not override it roll a new segment.</summary>
    internal static long SegmentMs(this KafkaCluster? cluster) =>
        cluster?.Settings().Number("log.roll.ms")
        ?? ToMilliseconds(cluster?.EffectiveNumber("log.roll.hours"), 3_600_000)
        ?? 604_800_000;

    private static long? Default(KafkaCluster cluster, string name) =>
        ConfigValue.ParseNumber(SettingTable.Find(SettingScope.Broker, cluster.VersionOrNewest(), name)?.Default);

    private static long? ToMilliseconds(long? amount, long unitMs) =>
        amount switch
        {
            null => null,
            < 0 => -1,
            { } value when value > long.MaxValue / unitMs => long.MaxValue,
            { } value => value * unitMs,
        };
}

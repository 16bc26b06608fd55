using System.Collections.Frozen;

namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>
/// The user-configurable settings that running brokers apply without a restart: those that Kafka calls cluster-wide.
/// Per-broker settings are excluded: Kafka updates listener settings only under the listener's own prefix, which
/// GitOpsKafka manages, and passwords do not belong in Git. Immutable and thread-safe. Source: the update column of
/// <see cref="SettingTable"/>, which comes from Kafka's <c>DynamicBrokerConfig</c>.
/// </summary>
public static class DynamicSettings
{
    /// <summary>
    /// Kafka accepts a dynamic update of this setting, but uses it only while it reads its configuration file.
    /// </summary>
    private const string StartupOnlySetting = "config.providers";

    private static readonly FrozenDictionary<string, ImmutableArray<SettingDefinition>> ByMinor =
        KafkaVersions.All.ToFrozenDictionary(
            version => version.Minor,
            version => SettingTable.Of(SettingScope.Broker, version).Where(IsDynamic).ToImmutableArray()
        );

    /// <summary>
    /// The thread counts that Kafka can at most halve or double in one update. Source:
    /// <c>DynamicThreadPool.validateReconfiguration</c>, <c>LogCleaner</c> and <c>DynamicRemoteLogConfig</c> of Kafka
    /// 4.2.
    /// </summary>
    private static readonly FrozenSet<string> ThreadPoolSettings = new[]
    {
        "num.io.threads",
        "num.network.threads",
        "num.replica.fetchers",
        "num.recovery.threads.per.data.dir",
        "background.threads",
        "log.cleaner.threads",
        "remote.log.reader.threads",
        "remote.log.manager.copier.thread.pool.size",
        "remote.log.manager.expiration.thread.pool.size",
        "remote.log.manager.follower.thread.pool.size",
    }.ToFrozenSet(StringComparer.Ordinal);

    /// <summary>Returns the dynamic settings of a version, sorted by name.</summary>
    public static ImmutableArray<SettingDefinition> Of(KafkaVersion version) => ByMinor[version.Minor];

    public static bool IsDynamic(KafkaVersion version, string name) =>
        SettingTable.Find(SettingScope.Broker, version, name) is { } definition && IsDynamic(definition);

    /// <summary>
    /// Returns whether the controllers also use the setting. Its dynamic value must be kept, because the configuration
    /// files of controllers cannot be queried. In addition, Kafka rejects the removal of the dynamic
    /// <c>min.insync.replicas</c> while it tracks eligible leader replicas.
    /// </summary>
    internal static bool AppliesToControllers(string name) =>
        name is "min.insync.replicas" or "unclean.leader.election.enable";

    internal static bool IsThreadPool(string name) => ThreadPoolSettings.Contains(name);

    /// <summary>
    /// Returns whether Kafka parses both strings to the same value. Null means that the setting is not set.
    /// </summary>
    internal static bool AreEquivalent(SettingDefinition definition, string? left, string? right) =>
        left is null || right is null
            ? left is null && right is null
            : string.Equals(
                Normalize(definition, left),
                Normalize(definition, right),
                definition.IgnoresCase ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal
            );

    private static bool IsDynamic(SettingDefinition definition) =>
        definition.Update == SettingUpdate.ClusterWide
        && definition.Type != SettingType.Password
        && definition.Name != StartupOnlySetting
        && !ManagedSettings.IsManaged(definition.Name);

    private static string Normalize(SettingDefinition definition, string text) =>
        definition.Type switch
        {
            SettingType.Boolean => text.Trim().ToLowerInvariant(),
            SettingType.List => string.Join(',', text.Split(',', StringSplitOptions.TrimEntries)),
            SettingType.Int
            or SettingType.Short
            or SettingType.Long when ConfigValue.ParseNumber(text.Trim()) is { } integer => integer.ToString(
                CultureInfo.InvariantCulture
            ),
            SettingType.Double
                when double.TryParse(text.Trim(), NumberStyles.Float, CultureInfo.InvariantCulture, out var number) =>
                number.ToString(CultureInfo.InvariantCulture),
            _ => text.Trim(),
        };
}

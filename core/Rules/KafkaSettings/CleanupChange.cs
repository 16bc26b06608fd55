using static GitOpsKafka.Core.Rules.KafkaSettings.SettingComparison;

namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>
/// Decides whether a change of topic settings lets Kafka delete records that it must keep today. A missing key has an
/// unknown default, which may be any value. Immutable. Source: <c>UnifiedLog.deleteOldSegments</c> and
/// <c>LogCleanerManager</c> of Kafka.
/// </summary>
/// <param name="areDefaults">
/// Whether these are the defaults of a cluster, whose topics can have any policy and retention.
/// </param>
internal sealed class CleanupChange(SettingComparison settings, bool areDefaults)
{
    public const string Policy = "cleanup.policy";

    private const string RemoteStorage = "remote.storage.enable";

    private static readonly string[] RetentionKeys = ["retention.ms", "retention.bytes"];

    /// <summary>The times for which compaction must keep tombstones and replaced records.</summary>
    private static readonly string[] CompactionKeys = ["delete.retention.ms", "min.compaction.lag.ms"];

    /// <summary>The settings that this class rates.</summary>
    public static IReadOnlyList<string> Keys { get; } = [.. RetentionKeys, .. CompactionKeys, Policy, RemoteStorage];

    /// <summary>Whether the topic may not be compacted before the change, and may be compacted after it.</summary>
    public bool EnablesCompaction => settings.IsChanged(Policy) && Gains("compact");

    /// <summary>Returns whether a key is rated here, and a topic without it gets the default of its cluster.</summary>
    public static bool IsInherited(string key) => key != RemoteStorage && Keys.Contains(key);

    /// <summary>Returns the changed settings that let Kafka delete records sooner. May be empty.</summary>
    public IEnumerable<string> FindHarmfulKeys() => FindCandidates().Where(settings.IsChanged);

    /// <returns>Null if the policy is unknown.</returns>
    private static bool? HasPolicy(IReadOnlyDictionary<string, string> config, string policy) =>
        Items(config, Policy)?.Contains(policy, StringComparer.OrdinalIgnoreCase);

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
        ];
        foreach (var key in keys)
            yield return key;

        // Disabling tiered storage deletes the remote segments.
        if (Has(settings.Before, RemoteStorage, "true") && !Has(after, RemoteStorage, "true"))
            yield return RemoteStorage;
    }

    private bool Gains(string policy) =>
        HasPolicy(settings.Before, policy) != true && HasPolicy(settings.After, policy) != false;

    private bool MayFall(string key) =>
        (Limit(settings.After, key) ?? 0) < (Limit(settings.Before, key) ?? long.MaxValue);
}

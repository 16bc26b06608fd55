using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rules.Sizing;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Topics.Rules;

/// <summary>
/// KT-22: validates the tiered storage configuration of a topic. Source:
/// https://kafka.apache.org/documentation/#tiered_storage.
/// </summary>
internal static class TieredStorageRules
{
    private const string EnableKey = "remote.storage.enable";
    private const string Why =
        "Kafka would reject the topic configuration, or segments would be left behind in remote storage.";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaTopic>(
            "KT-22",
            Severity.Deny,
            "Remote storage has cluster support, no compaction and a valid local retention",
            Why,
            CheckPrerequisites
        ),
        Rule.Transition<KafkaTopic>(
            "KT-22",
            Severity.Deny,
            "Disabling remote storage requires remote.log.delete.on.disable",
            Why,
            CheckDisabling
        ),
    ];

    private static IEnumerable<Finding> CheckPrerequisites(KafkaTopic topic, RuleInput input)
    {
        var settings = topic.Settings();
        if (!settings.IsTrue(EnableKey))
            yield break;
        var cluster = input.Related.ClusterOf(topic);
        if (cluster is not null && !cluster.Settings().IsTrue(StorageRules.TieredStorageSetting))
            yield return Finding.Forbidden(
                Settings.Path(EnableKey),
                $"tiered storage is disabled in cluster {Print.Value(cluster.Metadata.Name)}; "
                    + $"first set {StorageRules.TieredStorageSetting}: true in the cluster"
            );
        if (CleanupPolicy.IncludesCompact(topic, cluster))
            yield return Finding.Forbidden(Settings.Path(EnableKey), "not supported with cleanup.policy=compact");
        foreach (
            var finding in CheckLocalRetention(settings, "local.retention.ms", "retention.ms", cluster?.RetentionMs())
                .Concat(
                    CheckLocalRetention(
                        settings,
                        "local.retention.bytes",
                        "retention.bytes",
                        cluster?.EffectiveNumber("log.retention.bytes")
                    )
                )
        )
            yield return finding;
    }

    /// <summary>Checks that the local retention does not exceed the total retention.</summary>
    /// <param name="clusterDefault">
    /// The total retention if the topic does not set it, or null if the cluster's default is unknown.
    /// </param>
    private static IEnumerable<Finding> CheckLocalRetention(
        Settings settings,
        string localKey,
        string totalKey,
        long? clusterDefault
    )
    {
        if (
            settings.Number(localKey) is >= -1 and { } localRetention
            && (settings.Number(totalKey) ?? clusterDefault) is >= 0 and { } totalRetention
            && (localRetention == -1 || localRetention > totalRetention)
        )
            yield return Finding.Invalid(
                Settings.Path(localKey),
                $"{localRetention}",
                localRetention == -1
                    ? $"is unlimited, but {totalKey} is {totalRetention}; use -2 to inherit that limit"
                    : $"must not exceed {totalKey} {totalRetention}"
            );
    }

    private static IEnumerable<Finding> CheckDisabling(KafkaTopic old, KafkaTopic topic, RuleInput input)
    {
        if (
            old.Settings().IsTrue(EnableKey)
            && !topic.Settings().IsTrue(EnableKey)
            && !topic.Settings().IsTrue("remote.log.delete.on.disable")
        )
            yield return Finding.Forbidden(
                Settings.Path(EnableKey),
                "can be disabled only with remote.log.delete.on.disable=true, which deletes the remote data"
            );
    }
}

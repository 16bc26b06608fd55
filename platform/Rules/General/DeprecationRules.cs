using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Rules.KafkaSettings;

namespace GitOpsKafka.Platform.Rules.General;

/// <summary>GEN-10: configuration keys that a later Kafka version removes.</summary>
internal static class DeprecationRules
{
    private const string Title = "Configuration keys also exist in later Kafka versions";
    private const string Why =
        "The key fails validation once the cluster uses that version, so remove it before you upgrade.";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>("GEN-10", Severity.Warn, Title, Why, (cluster, _) =>
            CheckUpcomingRemovals(cluster, SettingScope.Broker, cluster.Spec.Config.Keys)
        ),
        Rule.State<KafkaTopic>("GEN-10", Severity.Warn, Title, Why, (topic, input) =>
            CheckUpcomingRemovals(input.Related.ClusterOf(topic), SettingScope.Topic, topic.Spec.Config.Keys)
        ),
    ];

    /// <summary>
    /// Clusters with ZooKeeper are skipped, because they cannot upgrade to a version that removes the keys.
    /// </summary>
    private static IEnumerable<Finding> CheckUpcomingRemovals(
        KafkaCluster? cluster,
        SettingScope scope,
        IEnumerable<string> names
    ) =>
        cluster is { Spec.Zookeeper: null } && KafkaVersions.Find(cluster.Spec.Version) is { } version
            ? CheckUpcomingRemovals(version, scope, names)
            : [];

    private static IEnumerable<Finding> CheckUpcomingRemovals(
        KafkaVersion version,
        SettingScope scope,
        IEnumerable<string> names
    )
    {
        foreach (var name in names)
        {
            if (SettingTable.Find(scope, version, name) is { RemovedIn: { } release, IsManaged: false })
                yield return Finding.FieldRemark(
                    Settings.Path(name),
                    $"is removed in Kafka {release}; remove it before you upgrade"
                );
        }
    }
}

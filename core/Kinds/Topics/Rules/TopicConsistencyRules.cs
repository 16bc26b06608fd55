using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rules;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Topics.Rules;

/// <summary>
/// KT-30: validates the configuration values of a topic against each other and against the defaults that it inherits
/// from its cluster. If the cluster is unknown, only the topic's own values are compared. Source:
/// <c>LogConfig.validate</c> of Kafka 3.9.2 to 4.3.1.
/// </summary>
internal static class TopicConsistencyRules
{
    private const string MinLagKey = "min.compaction.lag.ms";
    private const string MaxLagKey = "max.compaction.lag.ms";
    private const string RemoteStorageKey = "remote.storage.enable";
    private const string CopyDisabledKey = "remote.log.copy.disable";
    private const string MessageFormatKey = "message.format.version";

    private static readonly string[] KRaftOnlyKeys = [CopyDisabledKey, "remote.log.delete.on.disable"];

    /// <summary>
    /// The keys that can cause a conflict. A topic that sets none of them is consistent with any valid cluster.
    /// </summary>
    private static readonly string[] CheckedKeys =
    [
        MinLagKey,
        MaxLagKey,
        RemoteStorageKey,
        MessageFormatKey,
        .. KRaftOnlyKeys,
    ];

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaTopic>(
            "KT-30",
            Severity.Deny,
            "Related settings are consistent, including cluster defaults",
            "Kafka combines the topic's configuration with the cluster's defaults and rejects a conflict.",
            CheckConsistency
        ),
    ];

    private static Finding[] CheckConsistency(KafkaTopic topic, RuleInput input)
    {
        var settings = topic.Settings();
        foreach (var name in CheckedKeys)
        {
            if (!settings.IsSet(name))
                continue;
            var cluster = input.Related.ClusterOf(topic);
            return [.. CheckConsistency(topic, cluster is null ? null : new BrokerConfig(cluster)).OfType<Finding>()];
        }

        return [];
    }

    private static IEnumerable<Finding?> CheckConsistency(KafkaTopic topic, BrokerConfig? cluster)
    {
        var settings = topic.Settings();
        yield return CheckCompactionLag(settings, cluster);
        yield return CheckMessageFormat(settings, cluster);
        foreach (var name in KRaftOnlyKeys.Where(name => cluster is { UsesZooKeeper: true } && settings.IsTrue(name)))
            yield return Finding.Forbidden(Settings.Path(name), "requires KRaft, but the cluster uses ZooKeeper");
        if (!settings.IsTrue(RemoteStorageKey))
            yield break;
        yield return CheckRetention(settings, cluster, "retention.ms", cluster?.Cluster.RetentionMs());
        yield return CheckRetention(settings, cluster, "retention.bytes", cluster?.Number("log.retention.bytes"));
        if (
            cluster is not null
            && ReleaseRange.Only(4, 1).Contains(cluster.Release)
            && !CleanupPolicy.IncludesDelete(topic, cluster.Cluster)
            && !CleanupPolicy.IncludesCompact(topic, cluster.Cluster)
        )
        {
            yield return Finding.Forbidden(
                Settings.Path(RemoteStorageKey),
                "requires cleanup.policy=delete in Kafka 4.1"
            );
        }
    }

    private static Finding? CheckCompactionLag(Settings settings, BrokerConfig? cluster)
    {
        var minimum = EffectiveValue.Of(settings, MinLagKey, cluster?.Number($"log.cleaner.{MinLagKey}"));
        var maximum = EffectiveValue.Of(settings, MaxLagKey, cluster?.Number($"log.cleaner.{MaxLagKey}"));
        if (minimum is null || maximum is null || minimum.Number <= maximum.Number)
            return null;
        if (minimum.IsSetOnTopic)
            return minimum.Invalid($"must be at most {maximum}; change one of the two");
        return maximum.IsSetOnTopic ? maximum.Invalid($"must be at least {minimum}; change one of the two") : null;
    }

    /// <summary>
    /// Validates <c>message.format.version</c> for Kafka before 4.0. Later releases do not have the key, which KT-21
    /// reports.
    /// </summary>
    private static Finding? CheckMessageFormat(Settings settings, BrokerConfig? cluster)
    {
        if (settings.Text(MessageFormatKey) is not { } text || MessageFormatVersions.IsValid(text.Trim(' ')))
            return null;
        return cluster is null || ReleaseRange.Before(4, 0).Contains(cluster.Release)
            ? Finding.Invalid(Settings.Path(MessageFormatKey), Print.Value(text), MessageFormatVersions.Expected)
            : null;
    }

    private static Finding? CheckRetention(Settings settings, BrokerConfig? cluster, string name, long? inherited)
    {
        var total = EffectiveValue.Of(settings, name, inherited);
        var local = EffectiveValue.Of(settings, $"local.{name}", cluster?.Number($"log.local.{name}"));
        if (total is null || local is null || local.Number == LocalRetention.SameAsTotal)
            return null;
        if (LocalRetention.Exceeds(local.Number, total.Number))
        {
            // KT-22 reports a local retention that the topic sets, and KC-117 a conflict within the cluster.
            return total.IsSetOnTopic && !local.IsSetOnTopic
                ? total.Invalid($"is less than {local}; set {local.Name} to -2 or a lower value")
                : null;
        }

        return settings.IsTrue(CopyDisabledKey) && local.Number != total.Number
            ? Finding.Forbidden(Settings.Path(CopyDisabledKey), $"requires {local} to equal {total}, or to be -2")
            : null;
    }

    /// <summary>A number that a topic sets itself or inherits from its cluster.</summary>
    private sealed record EffectiveValue(string Name, long Number, bool IsSetOnTopic)
    {
        /// <summary>Returns null if the value is not a number, or if it is inherited from an unknown cluster.</summary>
        public static EffectiveValue? Of(Settings settings, string name, long? inherited)
        {
            var isSetOnTopic = settings.IsSet(name);
            return (isSetOnTopic ? settings.Number(name) : inherited) is { } number
                ? new EffectiveValue(name, number, isSetOnTopic)
                : null;
        }

        public Finding Invalid(string detail) =>
            Finding.Invalid(Settings.Path(Name), Number.ToString(CultureInfo.InvariantCulture), detail);

        public override string ToString() => $"{Name} ({Number}{(IsSetOnTopic ? "" : " from the cluster")})";
    }
}

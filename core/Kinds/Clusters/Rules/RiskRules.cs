using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>KC-055, KC-056 and KC-069: configurations and changes that are valid but risky.</summary>
internal static class RiskRules
{
    /// <summary>
    /// Kafka's default for <c>message.max.bytes</c> exceeds the default for <c>replica.fetch.max.bytes</c> by this
    /// amount.
    /// </summary>
    private const int BatchHeaderBytes = 12;

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-055",
            Severity.Warn,
            "Automatic topic creation and unclean elections are off, and topic deletion is on",
            "Automatically created topics are not in Git, and an unclean leader election can lose acknowledged "
                + "records. If topic deletion is disabled, a deleted KafkaTopic stays Terminating.",
            CheckRiskySettings
        ),
        Rule.State<KafkaCluster>(
            "KC-056",
            Severity.Deny,
            "message.max.bytes fits the request and replica fetch limits",
            "Producers cannot send a record that exceeds socket.request.max.bytes. "
                + "Records that exceed replica.fetch.max.bytes replicate one at a time.",
            CheckMessageSize
        ),
        Rule.Transition<KafkaCluster>(
            "KC-069",
            Severity.Warn,
            "A version change is not combined with configuration or storage changes",
            "If one commit contains both, "
                + "you cannot roll back the version by reverting it while the other change must stay.",
            CheckVersionChangeIsSeparate
        ),
    ];

    private static IEnumerable<Finding> CheckRiskySettings(KafkaCluster cluster, RuleInput input)
    {
        var settings = cluster.Settings();
        if (settings.IsTrue("auto.create.topics.enable"))
            yield return Finding.Remark(
                Settings.Path("auto.create.topics.enable"),
                "auto.create.topics.enable=true creates topics that have no manifest"
            );
        if (settings.IsTrue("unclean.leader.election.enable"))
            yield return Finding.Remark(
                Settings.Path("unclean.leader.election.enable"),
                "unclean.leader.election.enable=true can lose acknowledged records"
            );
        if (settings.IsFalse("delete.topic.enable"))
            yield return Finding.Remark(
                Settings.Path("delete.topic.enable"),
                "delete.topic.enable=false: deleted KafkaTopics will stay Terminating"
            );
    }

    private static IEnumerable<Finding> CheckMessageSize(KafkaCluster cluster, RuleInput input)
    {
        if (cluster.Settings().Number("message.max.bytes") is not { } messageBytes)
            yield break;
        var path = Settings.Path("message.max.bytes");
        if (cluster.EffectiveNumber("socket.request.max.bytes") is { } requestBytes && messageBytes > requestBytes)
            yield return Finding.Invalid(path, $"{messageBytes}", $"exceeds socket.request.max.bytes {requestBytes}");
        else if (
            cluster.EffectiveNumber("replica.fetch.max.bytes") is { } fetchBytes
            && messageBytes > fetchBytes + BatchHeaderBytes
        )
            yield return Finding
                .Remark(
                    path,
                    $"message.max.bytes {messageBytes} exceeds replica.fetch.max.bytes {fetchBytes}: "
                        + "large records replicate one at a time"
                )
                .AsWarning();
    }

    private static IEnumerable<Finding> CheckVersionChangeIsSeparate(
        KafkaCluster old,
        KafkaCluster cluster,
        RuleInput input
    )
    {
        if (old.Spec.Version == cluster.Spec.Version)
            yield break;
        var others = OtherChanges(old, cluster).ToArray();
        if (others.Length > 0)
            yield return Finding.Remark(
                FieldPath.Spec.Field("version"),
                $"split version and {string.Join(" and ", others)} changes to make rollback possible"
            );
    }

    private static IEnumerable<string> OtherChanges(KafkaCluster old, KafkaCluster cluster)
    {
        if (
            !old
                .Spec.Config.OrderBy(entry => entry.Key, StringComparer.Ordinal)
                .SequenceEqual(cluster.Spec.Config.OrderBy(entry => entry.Key, StringComparer.Ordinal))
        )
            yield return "configuration";
        if (!VolumeSizes(old).SequenceEqual(VolumeSizes(cluster)))
            yield return "storage";
    }

    /// <summary>Returns the size of each volume. No other field of an existing volume can change.</summary>
    private static IEnumerable<(string Nodes, int Id, Quantity Size)> VolumeSizes(KafkaCluster cluster) =>
        NodeGroup
            .Of(cluster)
            .SelectMany(group => group.Volumes, (group, entry) => (group.Noun, entry.Volume.Id, entry.Volume.Size));
}

using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Rules.KafkaSettings;

namespace GitOpsKafka.Platform.Kinds.Mirrors;

/// <summary>
/// Finds the copied topics whose records expire earlier in the target, although no manifest asks for that. It covers
/// what no change of a mirror can check: a topic that appears later, and a retention that the source raises. Pure.
/// </summary>
public static class ShortLivedCopies
{
    /// <returns>The names in the source.</returns>
    public static HashSet<string> Find(
        KafkaMirror mirror,
        KafkaCluster target,
        RetentionView inSource,
        RetentionView inTarget,
        ObservedState observed
    )
    {
        var defaultBytes = MirrorRetention.BytesOf(TopicDefaults.Of(SettingComparison.ConfigOf(target.Spec.Config)));
        var acceptsDefaults = MirrorRetention.UsesTargetDefaults(mirror);
        var declared = new Lazy<ILookup<string, string>>(() => FindDeclaredSettings(target, observed));
        var found = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (topic, source) in inSource.Topics)
        {
            var name = MirrorSelection.TargetNameOf(mirror, topic);
            if (!inTarget.Topics.TryGetValue(name, out var copy))
                continue;
            var expiresEarlier = copy.Milliseconds < source.Milliseconds && (copy.IsOwn || !acceptsDefaults);
            var isSmaller =
                (copy.Bytes ?? (acceptsDefaults ? null : defaultBytes)) < (source.Bytes ?? TopicRetention.Unlimited);
            if (
                (expiresEarlier && !declared.Value[name].Contains("retention.ms"))
                || (isSmaller && !declared.Value[name].Contains("retention.bytes"))
            )
                found.Add(topic);
        }

        return found;
    }

    /// <summary>Returns the keys that the KafkaTopics of a cluster set, by the name of the topic.</summary>
    private static ILookup<string, string> FindDeclaredSettings(KafkaCluster target, ObservedState observed) =>
        new LiveRelatedResources(observed)
            .InAllNamespaces(KafkaTopic.KindName)
            .OfType<KafkaTopic>()
            .Where(topic => topic.ClusterKey == target.Key)
            .SelectMany(topic => topic.Spec.Config.Keys, (topic, key) => (topic.TopicName, Key: key))
            .ToLookup(setting => setting.TopicName, setting => setting.Key, StringComparer.Ordinal);
}

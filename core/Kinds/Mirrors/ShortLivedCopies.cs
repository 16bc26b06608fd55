using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Mirrors;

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
        var acceptsDefaults = MirrorRetention.UsesTargetDefaults(mirror);
        var declared = new Lazy<ILookup<string, KafkaTopic>>(() => FindDeclared(target, observed));
        var found = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (topic, source) in inSource.Topics)
        {
            var name = MirrorSelection.TargetNameOf(mirror, topic);
            if (!inTarget.Topics.TryGetValue(name, out var copy))
                continue;
            var expiresEarlier = copy.Milliseconds < source.Milliseconds && (copy.IsOwn || !acceptsDefaults);
            var isSmaller = copy.Bytes < source.Bytes && (copy.HasOwnBytes || !acceptsDefaults);
            var onlyCopyCompacts = copy.Compacts && !source.Compacts && (copy.HasOwnPolicy || !acceptsDefaults);
            if (
                (expiresEarlier && !IsDeclared(MirrorRetention.MillisecondsOf, copy.Milliseconds))
                || (isSmaller && !IsDeclared(MirrorRetention.BytesOf, copy.Bytes))
                || (onlyCopyCompacts && !IsDeclared(MirrorRetention.Compacts, true))
            )
                found.Add(topic);

            // A manifest that has not been applied to Kafka decides nothing.
            bool IsDeclared<T>(Func<IReadOnlyDictionary<string, string>, T?> read, T actual)
                where T : struct =>
                declared
                    .Value[name]
                    .Any(manifest => actual.Equals(read(SettingComparison.ConfigOf(manifest.Spec.Config))));
        }

        return found;
    }

    private static ILookup<string, KafkaTopic> FindDeclared(KafkaCluster target, ObservedState observed) =>
        new LiveRelatedResources(observed)
            .InAllNamespaces(KafkaTopic.KindName)
            .OfType<KafkaTopic>()
            .Where(topic => topic.ClusterKey == target.Key)
            .ToLookup(topic => topic.TopicName, StringComparer.Ordinal);
}

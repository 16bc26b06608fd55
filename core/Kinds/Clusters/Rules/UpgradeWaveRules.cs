namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>KC-138: the order in which clusters are upgraded.</summary>
internal static class UpgradeWaveRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-138",
            Severity.Deny,
            "spec.upgrade.after names existing clusters and has no cycles",
            "A cluster that waits for a missing cluster, or directly or indirectly for itself, is never upgraded.",
            CheckUpgradeOrder
        ),
    ];

    private static IEnumerable<Finding> CheckUpgradeOrder(KafkaCluster cluster, RuleInput input)
    {
        var names = cluster.Spec.Upgrade.After ?? [];
        foreach (var (index, name) in names.Index().Where(entry => entry.Item is not null))
        {
            var path = FieldPath.Spec.Field("upgrade").Field("after").Index(index);
            if (names.Take(index).Contains(name))
                yield return Finding.Duplicate(path, Print.Value(name));
            else if (CreatesCycle(name, cluster, input.Related))
                yield return Finding.Invalid(
                    path,
                    Print.Value(name),
                    "creates a cycle, so the upgrade of this cluster would wait for itself"
                );
            else if (CanDetectAbsence(name, cluster, input) && input.Related.FindPredecessor(cluster, name) is null)
                yield return ClusterNotFound(path, name, cluster.Metadata.Namespace).AsWarning();
        }
    }

    /// <summary>
    /// Returns whether the named cluster would be among the related resources if it existed. A repository may cover one
    /// environment and contain nothing from the others.
    /// </summary>
    private static bool CanDetectAbsence(string name, KafkaCluster cluster, RuleInput input) =>
        input.Related.IsComplete
        && (
            !input.IsFromGit
            || cluster.TryPredecessorKey(name) is not { } key
            || input.Related.Clusters.Any(other => other.Metadata.Namespace == key.Namespace)
        );

    /// <summary>
    /// The message does not reveal whether another namespace has such a cluster. Only the namespaces in that cluster's
    /// <c>visibleTo</c> may know that.
    /// </summary>
    private static Finding ClusterNotFound(FieldPath path, string name, string @namespace) =>
        Finding.NotFound(
            path,
            Print.Value(name),
            $"no such KafkaCluster {(name.Contains('/') ? "whose spec.upgrade.visibleTo names" : "in")} "
                + $"namespace {Print.Value(@namespace)}; upgrades wait until it exists"
        );

    /// <summary>
    /// Returns whether the name refers to the cluster itself, or to a cluster that directly or indirectly waits for it.
    /// The search ends at an unknown cluster.
    /// </summary>
    private static bool CreatesCycle(string name, KafkaCluster cluster, IRelatedResources related)
    {
        var seen = new HashSet<ResourceKey>();
        var pending = new Stack<(KafkaCluster Later, string Name)>([(cluster, name)]);
        while (pending.TryPop(out var next))
        {
            if (next.Later.TryPredecessorKey(next.Name) is not { } key || !seen.Add(key))
                continue;
            if (key == cluster.TryKey())
                return true;
            if (related.FindPredecessor(next.Later, next.Name) is not { } earlier)
                continue;
            foreach (var predecessor in earlier.Spec.Upgrade.After ?? [])
                pending.Push((earlier, predecessor));
        }

        return false;
    }
}

using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>The quotas and log levels that a cluster needs, which change while its nodes run. Immutable.</summary>
internal sealed record RuntimePlan(ImmutableArray<Effect> Effects, ExternalDifferences Differences)
{
    public static RuntimePlan Of(ResourceDifference difference, KafkaCluster cluster, ObservedState observed)
    {
        var quotas = QuotaPlanning.Plan(difference, cluster, observed);
        var drift = quotas.Where(quota => quota.IsDrift).Select(quota => quota.ToDelta()).ToList();
        var versions = quotas.ConvertAll(quota => quota.Entity.Describe());
        versions.AddRange(QuotaPlanning.OccurrencesOf(difference, quotas));
        var view = observed.ViewsOf<LoggersView>().GetValueOrDefault(cluster.Key);
        var before =
            difference.Previous is { } old && ReadableClusters.TryRead(old) is { } previous
                ? NodeLogLevels.Of(previous, observed).Select(node => node.Desired).ToList()
                : [];
        var pods = new List<PodLogLevels>();
        foreach (var node in NodeLogLevels.Of(cluster, observed))
        {
            var pod = node.Desired;
            if (
                pod.IsDue
                || before.Exists(other => other.Pod.Key == pod.Pod.Key && !other.Levels.SequenceEqual(pod.Levels))
            )
            {
                pods.Add(pod);
                versions.Add(pod.Pod.Uid);
            }
            else if (
                pod is { Levels.IsEmpty: false, IsPending: false }
                && view?.Pods.GetValueOrDefault(LoggersView.KeyOf(pod.Pod, difference.Live)) is { } actual
                && node.NextChanges(actual) is { Count: > 0 } changes
            )
            {
                pods.Add(pod);
                versions.Add($"{pod.Pod.Uid}/{actual.Count}");
                drift.AddRange(DriftOf(pod, actual, changes));
            }
        }

        return new RuntimePlan(
            [.. SetLogLevels.For(pods), .. quotas],
            ExternalDifferences.None.With(drift).WithVersions(versions)
        );
    }

    /// <summary>Returns whether a plan of this state compares all declared quotas and levels with Kafka.</summary>
    public static bool IsObserved(KubeObject live, ObservedState observed) =>
        QuotaPlanning.IsObserved(live, observed)
        && (
            observed.ViewsOf<LoggersView>().ContainsKey(ResourceKinds.ResourceOf(live.Key))
            || !NodeLogLevels.FindConfirmed(live, observed).Any()
        );

    public Change ToChange(ResourceDifference difference) => difference.ToChange(Effects, Differences, null);

    /// <summary>
    /// Lets a worker do this work during a repair or a rebalance, which can take days. The reconciler requests those
    /// alone, because they would revert drift without reporting it.
    /// </summary>
    public Change AddTo(Change change, ResourceDifference difference) =>
        difference.ChangeId is null ? change : change with { Effects = change.Effects.AddRange(Effects) };

    /// <summary>
    /// A node creates loggers on demand. A new one below a declared package has the level of the root, because Kafka
    /// cannot set that of a package. It needs its level too, but that is not drift.
    /// </summary>
    private static IEnumerable<FieldDelta> DriftOf(
        PodLogLevels pod,
        ImmutableSortedDictionary<string, string> actual,
        Dictionary<string, string> changes
    ) =>
        from logger in actual
        where changes.ContainsKey(logger.Key)
        where
            logger.Value != actual.GetValueOrDefault(Logging.RootLogger)
            || pod.Levels.Any(level => level.Key == logger.Key)
        select Comparison.Delta($"kafka.loggers[{pod.Pod.Key.Name}/{logger.Key}]", logger.Value, changes[logger.Key]);
}

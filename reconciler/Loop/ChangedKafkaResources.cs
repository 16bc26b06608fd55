using System.Collections.Immutable;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Finds the clusters and registries whose live topics, users, connectors or Schemas were added, removed or changed
/// between two snapshots. Pure.
/// </summary>
internal static class ChangedKafkaResources
{
    /// <returns>The affected clusters, possibly with duplicates; empty if both snapshots are the same.</returns>
    public static IEnumerable<ResourceKey> ClustersOf(
        ImmutableDictionary<ObjectKey, KubeObject> before,
        ImmutableDictionary<ObjectKey, KubeObject> after
    )
    {
        var addedOrChanged = after
            .Where(entry => !IsUnchanged(before.GetValueOrDefault(entry.Key), entry.Value))
            .Select(entry => entry.Value);
        // Include the previous versions too, because a resource may have belonged to another cluster.
        var removedOrChanged = before
            .Where(entry => !IsUnchanged(entry.Value, after.GetValueOrDefault(entry.Key)))
            .Select(entry => entry.Value);
        return addedOrChanged.Concat(removedOrChanged).Select(ResourceKinds.ParentOf).OfType<ResourceKey>();
    }

    /// <summary>
    /// Treats status updates of a resource that is still reconciling as no change. A worker can report the progress of
    /// a topic's replica moves for hours. That topic is skipped meanwhile, and Kafka's report on the other topics stays
    /// valid.
    /// </summary>
    private static bool IsUnchanged(KubeObject? before, KubeObject? after) =>
        ReferenceEquals(before, after)
        || (
            before is not null
            && after is not null
            && before.Uid == after.Uid
            && before.Generation == after.Generation
            && before.IsConditionTrue("Reconciling")
            && after.IsConditionTrue("Reconciling")
        );
}

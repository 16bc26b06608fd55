using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Kinds.Topics.Policies;

/// <summary>
/// Blocks the topics of a plan that do not fit a storage budget. Topics that shrink or are deleted make room first, and
/// the others take it in the order of their keys. Pure.
/// </summary>
internal static class BudgetPlanning
{
    public static IEnumerable<KeyValuePair<ResourceKey, BlockReason>> FindBlocks(
        IEnumerable<Change> changes,
        PolicyPlanning planning
    ) =>
        from change in changes
        where
            change.Key.Kind == KafkaTopic.KindName && (change.Blocked is null || OrderingBlocks.Contain(change.Blocked))
        where change.Operation == ChangeOperation.Delete || PolicyPlanning.AppliesNewManifest(change, planning.Observed)
        group change by TopicKind.Instance.ParentOf(change.Key.Namespace, change.Manifest) into ofCluster
        let cluster = ofCluster.Key is null ? null : planning.Related.Find(ofCluster.Key)
        let budgets = cluster is null ? null : StorageBudgets.Of(cluster)
        where budgets is not null
        from block in FindBlocks([.. ofCluster], budgets, planning)
        select block;

    private static IEnumerable<KeyValuePair<ResourceKey, BlockReason>> FindBlocks(
        List<Change> changes,
        StorageBudgets budgets,
        PolicyPlanning planning
    )
    {
        var live = new LiveRelatedResources(planning.Observed);
        var usage = new StorageUsage(budgets, changes.Max(planning.TimeOf));

        // A renamed resource declares the same topic as its predecessor, so claims are kept by the name in Kafka.
        var applied = new Dictionary<string, StorageClaim>(StringComparer.Ordinal);
        foreach (var claim in budgets.TopicsIn(live).Select(budgets.AppliedClaimOf).OfType<StorageClaim>())
        {
            if (applied.TryAdd(claim.TopicName, claim))
                usage.Add(claim);
        }

        foreach (var deletion in changes.Where(change => change.Desired is null && !Handovers.IsHandover(change)))
        {
            if (live.Find(deletion.Key) is KafkaTopic deleted && applied.Remove(deleted.TopicName, out var claim))
                usage.Add(claim, sign: -1);
        }

        var writes =
            from change in changes
            where change.Desired is not null
            let topic = (KafkaTopic)change.Desired!.Value
            let claim = budgets.ClaimOf(topic, (live.Find(change.Key) as KafkaTopic)?.Status)
            let previous = applied.GetValueOrDefault(topic.TopicName)
            orderby (claim?.Bytes ?? 0) > (previous?.Bytes ?? 0), change.Key
            select (change.Key, Claim: claim, Previous: previous);
        foreach (var (key, claim, previous) in writes)
        {
            usage.Add(previous, sign: -1);
            var block = usage.Check(claim, previous);
            usage.Add(block is null ? claim : previous);
            if (block is not null)
                yield return new(key, block);
        }
    }
}

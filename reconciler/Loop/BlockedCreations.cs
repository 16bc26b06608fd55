namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Remembers the published blocks of resources that do not exist. Such a resource has no status, so the planner cannot
/// find the end of its block. The state is only in memory: after a restart, the blocks that still apply are published
/// again, and the creations in the event of the revision show which ones have ended. Not thread-safe.
/// </summary>
internal sealed class BlockedCreations(TimeProvider time)
{
    private readonly Dictionary<ResourceKey, ReportedBlock> _blocks = [];

    /// <summary>Returns the blocks whose manifests have left Git, until their end is published.</summary>
    public IEnumerable<ReportedBlock> FindReverted(Plan plan, Revision revision)
    {
        var removed = _blocks.Values.Where(block => !revision.Resources.ContainsKey(block.Key)).ToList();
        if (removed.Count == 0)
            return [];
        // The resources of the event cluster are planned without a manifest.
        return removed.ExceptBy(plan.Changes.Select(change => change.Key), block => block.Key);
    }

    public void RecordPublished(IEnumerable<Change> changes, IEnumerable<ReportedBlock> ended)
    {
        foreach (var block in ended)
            _blocks.Remove(block.Key);
        foreach (var change in changes)
        {
            if (change is { Operation: ChangeOperation.Create, Blocked: { } reason })
                _blocks[change.Key] = new ReportedBlock(change.Key, reason, time.GetUtcNow());
            else
                _blocks.Remove(change.Key);
        }
    }
}

namespace GitOpsKafka.Clients.Kafka.Calls;

/// <summary>
/// Tracks the target replicas of recently reassigned partitions, to detect stale broker metadata. During a
/// reassignment, a partition has both its old and its new replicas, and a broker may still report them after the
/// controller has finished. A plan based on that metadata would keep all of those replicas. A broker may also report
/// the old preferred leader, and the same change would be planned again. Thread-safe.
/// </summary>
internal sealed class ReassignmentTracker
{
    private readonly ConcurrentDictionary<PartitionId, ImmutableArray<int>> _targets = new();

    public void Expect(IEnumerable<PartitionPlacement> targets)
    {
        foreach (var target in targets)
            _targets[target.Partition] = target.Replicas;
    }

    /// <summary>Expects canceled reassignments to lose all replicas that they were adding.</summary>
    public void ExpectReverted(IEnumerable<ReassignmentView> moves) =>
        Expect(moves.Select(move => new PartitionPlacement(move.Partition, move.Replicas.RemoveRange(move.Adding))));

    /// <summary>
    /// Compares a broker's metadata with the targets, and stops tracking the partitions that are up to date.
    /// </summary>
    /// <param name="moving">
    /// The reassignments in progress. Their partitions are skipped, because they may have extra replicas.
    /// </param>
    /// <returns>A partition for which the metadata is stale, or null if there is none.</returns>
    public PartitionId? FindStalePartition(
        IEnumerable<PartitionPlacement> reported,
        ImmutableArray<ReassignmentView> moving
    )
    {
        if (_targets.IsEmpty)
            return null;
        var replicas = reported.ToDictionary(placement => placement.Partition, placement => placement.Replicas);
        foreach (
            var (partition, target) in _targets.ExceptBy(moving.Select(move => move.Partition), expected =>
                expected.Key
            )
        )
        {
            if (replicas.TryGetValue(partition, out var current) && IsStale(current, target))
                return partition;
            _targets.TryRemove(partition, out _);
        }

        return null;
    }

    /// <summary>Stops tracking partitions whose reassignment Kafka rejected.</summary>
    public void Forget(IEnumerable<PartitionId> partitions)
    {
        foreach (var partition in partitions)
            _targets.TryRemove(partition, out _);
    }

    /// <summary>
    /// Stops tracking all partitions. Another client may have added replicas, so the caller must not wait forever.
    /// </summary>
    public void Forget() => _targets.Clear();

    /// <summary>
    /// Returns whether the replica count differs from the target, or the same replicas have another preferred leader. A
    /// different set of replicas does not indicate stale metadata, because the reassignment may have been canceled.
    /// </summary>
    private static bool IsStale(ImmutableArray<int> current, ImmutableArray<int> target) =>
        current.Length != target.Length
        || (!current.IsEmpty && current[0] != target[0] && current.All(target.Contains));
}

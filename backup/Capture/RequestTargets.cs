using GitOpsKafka.Backup.Repair;

namespace GitOpsKafka.Backup.Capture;

/// <summary>
/// Decides which checkpoint requests a round fulfills. A request precedes a deletion, so it needs every record that
/// its topics had when it arrived, including those behind a transaction that was still open. Not thread-safe.
/// </summary>
internal sealed class RequestTargets
{
    private Dictionary<string, Target> _targets = [];

    /// <param name="requests">The pending requests that arrived before the round.</param>
    /// <param name="plan">The finished round.</param>
    /// <param name="draft">The checkpoint of the round.</param>
    public List<string> FindFulfilled(
        IReadOnlyList<CheckpointRequest> requests,
        RoundPlan plan,
        Checkpoint draft,
        DefectList defects
    )
    {
        var earlier = _targets;
        _targets = [];
        var fulfilled = new List<string>();
        // The deletion would remove the only source of a repair.
        var defective = defects.FindAffecting(draft.Topics).Select(range => range.Topic).ToHashSet();
        foreach (var request in requests)
        {
            var topics = plan.Cut.Topics.Where(request.Needs).Select(topic => topic.Live.Id).ToHashSet();
            var partitions = plan.Partitions.Where(partition => topics.Contains(partition.Cut.Live.TopicId)).ToList();
            if ((earlier.GetValueOrDefault(request.Id) ?? FindTarget(partitions, draft.Time)) is not { } target)
                continue;
            _targets[request.Id] = target;

            // Any topic can hold the group offsets back, so a request for some topics accepts earlier offsets.
            var hasOffsets =
                request.Topics is not null || draft.HeldGroups is not { } held || held.ReadAt >= target.Time;
            var hasRecords = draft.IsComplete && partitions.TrueForAll(partition => HasReached(partition, target));
            var hasDefect = partitions.Exists(partition => defective.Contains(partition.Cut.Live.Id.Topic));
            if (hasRecords && !hasDefect && hasOffsets && plan.Cut.Groups.Failure is null)
                fulfilled.Add(request.Id);
        }

        return fulfilled;
    }

    /// <returns>Null if a high watermark is unknown.</returns>
    private static Target? FindTarget(List<PartitionPlan> partitions, DateTimeOffset time)
    {
        if (partitions.Exists(partition => partition.Failure is not null))
            return null;
        var open = partitions.Select(partition => partition.Cut).Where(cut => cut.End < cut.HighWatermark);
        return new Target(time, open.ToDictionary(KeyOf, cut => cut.HighWatermark));
    }

    private static bool HasReached(PartitionPlan partition, Target target)
    {
        // A truncation can lower the high watermark.
        var end = Math.Min(target.Watermarks.GetValueOrDefault(KeyOf(partition.Cut)), partition.Cut.HighWatermark);
        return partition.IsCaughtUp && partition.State.NextOffset >= end;
    }

    private static (Guid, PartitionId) KeyOf(PartitionCut partition) => (partition.Live.TopicId, partition.Live.Id);

    /// <summary>The time of the first cut after a request, and the high watermarks that were beyond that cut.</summary>
    private sealed record Target(DateTimeOffset Time, Dictionary<(Guid, PartitionId), long> Watermarks);
}

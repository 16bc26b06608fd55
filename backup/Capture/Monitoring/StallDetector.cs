namespace GitOpsKafka.Backup.Capture.Monitoring;

/// <summary>
/// Finds the partitions whose last stable offset stands still below the high watermark. An open transaction then keeps
/// all later records out of the backup. Not thread-safe.
/// </summary>
/// <param name="threshold">How long the offset must stand still.</param>
internal sealed class StallDetector(TimeSpan threshold)
{
    private Dictionary<(Guid TopicId, PartitionId Partition, long Offset), DateTimeOffset> _blockedSince = [];

    /// <summary>Records a cut, and returns its stalled partitions.</summary>
    public List<(PartitionCut Partition, DateTimeOffset Since)> Observe(ClusterCut cut)
    {
        var blockedSince = new Dictionary<(Guid, PartitionId, long), DateTimeOffset>();
        var stalled = new List<(PartitionCut, DateTimeOffset)>();
        foreach (var partition in cut.Partitions.Where(partition => partition.End < partition.HighWatermark))
        {
            var key = (partition.Live.TopicId, partition.Live.Id, partition.End);
            var since = blockedSince[key] = _blockedSince.GetValueOrDefault(key, cut.Time);
            if (cut.Time - since >= threshold)
                stalled.Add((partition, since));
        }

        _blockedSince = blockedSince;
        return stalled;
    }
}

namespace GitOpsKafka.Backup.Restore.Losses;

/// <summary>Lets a restore use an earlier checkpoint in place of a lost one, and reports the cost. Pure.</summary>
internal static class CheckpointFallback
{
    /// <summary>Marks a checkpoint as lost, although its catalog lists it. Returns null for any other error.</summary>
    public static BackupListing? Without(BackupListing listing, BackupException error)
    {
        if (Damage.Of(error) is not { IsReplaced: false } damage)
            return null;
        if (
            listing.Checkpoints.FirstOrDefault(info => ObjectKeys.Checkpoint(info.Sequence) == damage.Key)
            is not { } lost
        )
            return null;
        return listing with
        {
            Checkpoints = [.. listing.Checkpoints.Where(info => info != lost)],
            Lost = [.. listing.Lost, new LostCheckpoints(lost.Sequence, lost.Sequence, damage)],
        };
    }

    /// <exception cref="BackupException">The user has chosen a lost checkpoint, or no other one remains.</exception>
    public static void RequireAlternative(BackupListing listing, RestorePoint point, string location)
    {
        foreach (var (first, last, cause) in listing.Lost)
        {
            if (listing.LastComplete is null || (first <= point.Checkpoint && point.Checkpoint <= last))
                throw Damage.ToError(location, cause);
        }
    }

    /// <summary>Adds the end of each partition for which the point might have selected a lost checkpoint.</summary>
    public static RestorePlan Report(RestorePlan plan, BackupListing listing, RestorePoint point)
    {
        if (point.Checkpoint is not null || listing.Lost.Count == 0)
            return plan;

        var ranges = new List<MissingRange>();
        var warnings = new List<string>();
        foreach (var topics in plan.Topics.GroupBy(topic => topic.Checkpoint.Sequence))
        {
            var next = listing.Checkpoints.FirstOrDefault(info => info.IsComplete && info.Sequence > topics.Key);
            var end = next?.Sequence ?? long.MaxValue;
            if (listing.Lost.FirstOrDefault(item => item.First > topics.Key && item.First < end) is not { } lost)
                continue;
            warnings.Add(
                $"Checkpoint {lost.First} is lost, so the restore uses checkpoint {topics.Key}. Later records, topics "
                    + "and group offsets are missing."
            );
            ranges.AddRange(
                from topic in topics
                from partition in topic.State.Partitions
                select new MissingRange
                {
                    Topic = topic.Name,
                    Partition = partition.Partition,
                    FromOffset = partition.NextOffset,
                    Key = lost.Cause.Key,
                }
            );
        }

        return plan with
        {
            Absent = [.. plan.Absent, .. ranges],
            Warnings = [.. warnings, .. plan.Warnings],
        };
    }
}

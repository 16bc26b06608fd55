using GitOpsKafka.Backup.Restore;

namespace GitOpsKafka.Backup.Verification;

/// <summary>Finds the ranges that a restore of all topics would omit, with the code of that restore.</summary>
internal static class RestoreLosses
{
    /// <param name="damageOf">Returns why a block is unreadable, or null.</param>
    /// <returns>Null if no restore can be planned, so that the ranges are unknown.</returns>
    public static async Task<IReadOnlyList<MissingRange>?> FindAsync(
        BackupReader reader,
        Func<BlockEntry, DamagedObject?> damageOf,
        CancellationToken cancellationToken
    )
    {
        var listing = await reader.ListAsync(cancellationToken);
        var deleted = listing
            .LastCompleteByTopic()
            .Where(topic => topic.Value.Sequence < listing.LastComplete?.Sequence)
            .Select(topic => topic.Key);
        var all = new RestoreSettings
        {
            Id = "",
            Topics = new NameSelection { Include = ["*", .. deleted] },
        };
        if (await TryFindAsync(reader, all, damageOf, cancellationToken) is { } ranges)
            return MissingRange.Join(ranges);

        // A restore without a point is rejected if a partial topic hides a deleted one, or if two names collide.
        var byCheckpoint = listing.LastCompleteByTopic().ToLookup(topic => topic.Value.Sequence, topic => topic.Key);
        if (byCheckpoint.Count == 0 || listing.Lost.Count > 0)
            return null;
        var separate = new List<MissingRange>();
        foreach (var topics in byCheckpoint)
        {
            var settings = all with
            {
                Point = new RestorePoint { Checkpoint = topics.Key },
                Topics = new NameSelection { Include = [.. topics] },
                Schemas = false,
            };
            if (await TryFindAsync(reader, settings, damageOf, cancellationToken) is not { } found)
                return null;
            separate.AddRange(found);
        }

        return MissingRange.Join(separate);
    }

    private static async Task<List<MissingRange>?> TryFindAsync(
        BackupReader reader,
        RestoreSettings settings,
        Func<BlockEntry, DamagedObject?> damageOf,
        CancellationToken cancellationToken
    )
    {
        try
        {
            // The time only affects the estimate of what expires.
            var time = reader.Repository.Format.CreatedAt;
            var plan = await RestorePlanner.PlanAsync(reader, settings, time, cancellationToken);
            var ranges = plan.Missing.ToList();
            await foreach (var block in PlannedBlock.ListAsync(reader, plan.Topics, cancellationToken))
            {
                if (block.Count > 0 && damageOf(block.Entry) is { } damage)
                    ranges.Add(block.ToLoss(damage).Range);
            }

            return ranges;
        }
        catch (BackupException error)
            when (error.Reason
                    is BackupReasons.BackupCorrupt
                        or BackupReasons.BackupNotFound
                        or BackupReasons.RestoreInvalid
            )
        {
            return null;
        }
    }
}

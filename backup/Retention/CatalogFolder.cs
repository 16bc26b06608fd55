namespace GitOpsKafka.Backup.Retention;

/// <summary>Writes catalogs for the checkpoints that have none. A damaged checkpoint stays unfolded.</summary>
internal static class CatalogFolder
{
    /// <summary>Folds full batches of checkpoints, and all checkpoints before <paramref name="required"/>.</summary>
    /// <returns>Whether a catalog may have been written.</returns>
    public static async Task<bool> FoldAsync(
        BackupRepository repository,
        Timeline timeline,
        long required,
        CancellationToken cancellationToken
    )
    {
        var batches = PlanBatches(timeline, required).ToList();
        foreach (var batch in batches)
        {
            var builder = new CatalogBuilder(repository);
            await foreach (var segment in timeline.ReadAsync(batch, onDamage: null, cancellationToken))
            {
                if (await TryAddAsync(builder, segment, timeline.Log, cancellationToken) && !builder.IsFull)
                    continue;
                if (!builder.IsEmpty)
                    await builder.WriteAsync(cancellationToken);
                builder = new CatalogBuilder(repository);
            }

            if (!builder.IsEmpty)
                await builder.WriteAsync(cancellationToken);
        }

        return batches.Count > 0;
    }

    private static async Task<bool> TryAddAsync(
        CatalogBuilder builder,
        Segment segment,
        DamageLog log,
        CancellationToken cancellationToken
    )
    {
        if (segment.Loss is not null)
            return false;
        try
        {
            await builder.AddAsync(segment, cancellationToken);
            return true;
        }
        catch (BackupException error) when (Damage.Of(error) is not null)
        {
            log.Add(error);
            return false;
        }
    }

    private static IEnumerable<List<SegmentSource>> PlanBatches(Timeline timeline, long required)
    {
        var batch = new List<SegmentSource>();
        foreach (var source in timeline.Sources.Where(source => source.Last >= timeline.Horizon.FirstCheckpoint))
        {
            if (!source.IsCatalog)
                batch.Add(source);

            // A batch before an existing catalog cannot grow anymore.
            if (batch.Count == CatalogBuilder.MaxCheckpoints || (source.IsCatalog && batch.Count > 0))
            {
                yield return batch;
                batch = [];
            }
        }

        batch.RemoveAll(source => source.First >= required);
        if (batch.Count > 0)
            yield return batch;
    }
}

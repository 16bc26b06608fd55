namespace GitOpsKafka.Backup.Retention;

/// <summary>Replaces a damaged document from its copy or the reverse, and deletes the unneeded copies.</summary>
internal static class CopyRepair
{
    public static async Task RunAsync(
        BackupRepository repository,
        Timeline timeline,
        CancellationToken cancellationToken
    )
    {
        var format = await FormatFile.ReadAsync(repository.Store, cancellationToken);
        if (format.FindDamage() is { } damage)
            timeline.Log.Add(Damage.ToError(repository.Location, damage));
        await format.RepairAsync(cancellationToken);

        var first = timeline.Horizon.FirstCheckpoint;
        if (first > 1)
            await RepairAsync(repository, ObjectKeys.Horizon(first), timeline.Log, cancellationToken);

        // The writer continues from the newest checkpoint, which a catalog cannot replace.
        var needed = timeline
            .Sources.Where(source => !source.IsCatalog)
            .Select(source => source.First)
            .Append(timeline.Last)
            .ToHashSet();
        foreach (var sequence in needed.Union(timeline.CopiedCheckpoints))
        {
            var key = ObjectKeys.Checkpoint(sequence);
            if (sequence >= first)
                await RepairAsync(repository, key, timeline.Log, cancellationToken);
            if (!needed.Contains(sequence))
                await repository.Store.DeleteAsync(Copies.KeyOf(key), cancellationToken);
        }
    }

    private static async Task RepairAsync(
        BackupRepository repository,
        string key,
        DamageLog log,
        CancellationToken cancellationToken
    )
    {
        var original = await repository.Store.GetAsync(key, cancellationToken);
        var copy = await repository.Store.GetAsync(Copies.KeyOf(key), cancellationToken);
        if (Documents.IsIntact(original))
        {
            if (!Documents.IsIntact(copy))
                await repository.Store.PutAsync(Copies.KeyOf(key), original, cancellationToken);
        }
        else if (Documents.IsIntact(copy))
        {
            log.Add(Damage.OfDocument(repository.Location, key, original));
            await repository.Store.PutAsync(key, copy, cancellationToken);
        }
    }
}

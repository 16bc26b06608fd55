namespace GitOpsKafka.Backup.Retention;

/// <summary>Deletes the packs of rounds that stored no checkpoint, so that repeated failures fill no store.</summary>
internal static class AbandonedPacks
{
    /// <summary>A round takes a few minutes at most, so no round that is in progress has an older pack.</summary>
    public static readonly TimeSpan MinAge = TimeSpan.FromHours(1);

    private static readonly TimeSpan DeleteTimeout = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Deletes packs that no checkpoint can refer to. It has its own timeout, because it also cleans up after a
    /// cancellation.
    /// </summary>
    /// <returns>False if the store failed. <see cref="SweepAsync"/> or retention then deletes the rest.</returns>
    public static async Task<bool> DeleteAsync(BackupRepository repository, IEnumerable<PackReference> packs)
    {
        using var timeout = new CancellationTokenSource(DeleteTimeout);
        var options = new ParallelOptions { MaxDegreeOfParallelism = 8, CancellationToken = timeout.Token };
        try
        {
            await Parallel.ForEachAsync(packs, options, async (pack, token) =>
                await repository.Store.DeleteAsync(pack.Key, token)
            );
            return true;
        }
        catch (Exception failure) when (failure is BackupException or OperationCanceledException)
        {
            return false;
        }
    }

    /// <summary>Deletes the old packs of a checkpoint that does not exist. It works on a full store.</summary>
    /// <param name="sequence">The checkpoint after the newest one.</param>
    public static async Task SweepAsync(
        BackupRepository repository,
        long sequence,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var packs = await repository
            .Store.ListAsync(ObjectKeys.Packs, cancellationToken)
            .Where(pack => ObjectKeys.SequenceOfPack(pack.Key) == sequence && now - pack.ModifiedAt > MinAge)
            .ToListAsync(cancellationToken);

        // The caller's sequence may be outdated, and that checkpoint may even have expired.
        if (packs.Count == 0 || (await Timeline.LoadAsync(repository, cancellationToken)).Last >= sequence)
            return;
        foreach (var pack in packs)
            await repository.Store.DeleteAsync(pack.Key, cancellationToken);
    }

    public static async Task<bool> HasCheckpointAsync(
        BackupRepository repository,
        long sequence,
        CancellationToken cancellationToken
    ) =>
        await repository.Store.ReadAsync(ObjectKeys.Checkpoint(sequence), 0, new byte[1], cancellationToken)
            is not null;
}

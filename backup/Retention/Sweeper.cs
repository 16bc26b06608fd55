using System.Runtime.CompilerServices;

namespace GitOpsKafka.Backup.Retention;

/// <summary>
/// Deletes what a stored horizon no longer retains, and the packs of rounds that were never committed. No reader uses
/// those objects, so a sweep can stop at any point. It ignores keys that are not part of the format.
/// </summary>
internal sealed class Sweeper(BackupRepository repository, Timeline timeline, PackLiveness liveness)
{
    private const int ConcurrentDeletes = 8;

    /// <summary>The checkpoints that readers need because no intact catalog describes them.</summary>
    private readonly HashSet<long> _unfolded = [];

    /// <summary>Returns the number of deleted checkpoints, packs and catalogs.</summary>
    public async Task<int> SweepAsync(CancellationToken cancellationToken)
    {
        if (timeline.Horizon.IsLost)
            return 0;
        var deleted = await DeleteAsync(ListUnusedPacksAsync(cancellationToken), cancellationToken);

        var first = timeline.Horizon.FirstCheckpoint;
        var checkpoints = timeline
            .StoredCheckpoints.Where(sequence => sequence < first)
            .Except(_unfolded)
            .Select(ObjectKeys.Checkpoint);
        var catalogs = timeline
            .CatalogSizes.Keys.Where(key => ObjectKeys.RangeOfCatalog(key)?.First < first)
            .Except(timeline.Horizon.Catalogs);
        deleted += await DeleteAsync(checkpoints.ToAsyncEnumerable(), cancellationToken);
        deleted += await DeleteAsync(catalogs.ToAsyncEnumerable(), cancellationToken);

        foreach (var folder in new[] { Copies.KeyOf(ObjectKeys.Horizons), ObjectKeys.Horizons })
        {
            var replaced = repository
                .Store.ListAsync(folder, cancellationToken)
                .Select(item => item.Key)
                .Where(key => ObjectKeys.NumberOf(key[folder.Length..]) < first);
            await DeleteAsync(replaced, cancellationToken);
        }

        return deleted;
    }

    /// <summary>Merges the listing of the packs with the segments. Both are ordered by checkpoint.</summary>
    private async IAsyncEnumerable<string> ListUnusedPacksAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var retained = new RetainedBlocks(timeline.Horizon);
        await using var packs = repository
            .Store.ListAsync(ObjectKeys.Packs, cancellationToken)
            .Select(pack => (pack.Key, Sequence: ObjectKeys.SequenceOfPack(pack.Key)))
            .Where(pack => pack.Sequence is not null)
            .GetAsyncEnumerator(cancellationToken);
        var hasPack = await packs.MoveNextAsync();

        // The packs after the last segment stay, because they may belong to the round that is in progress.
        await foreach (var segment in timeline.ReadAsync(timeline.Sources, onDamage: null, cancellationToken))
        {
            if (!segment.IsCatalog)
                _unfolded.Add(segment.First);
            var live = await liveness.FindAsync(segment, retained, timeline.Log, cancellationToken);
            for (; hasPack && packs.Current.Sequence <= segment.Last; hasPack = await packs.MoveNextAsync())
            {
                if (packs.Current.Sequence < segment.First || live?.Contains(packs.Current.Key) == false)
                    yield return packs.Current.Key;
            }
        }
    }

    private async Task<int> DeleteAsync(IAsyncEnumerable<string> keys, CancellationToken cancellationToken) =>
        await Prefetch
            .SelectAsync(keys, ConcurrentDeletes, DeleteAsync, cancellationToken)
            .CountAsync(cancellationToken);

    private async Task<string> DeleteAsync(string key, CancellationToken cancellationToken)
    {
        await repository.Store.DeleteAsync(key, cancellationToken);
        return key;
    }
}

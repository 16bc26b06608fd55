using System.Runtime.CompilerServices;
using GitOpsKafka.Backup.Format;

namespace GitOpsKafka.Backup.Retention;

/// <summary>
/// Deletes what a stored horizon no longer retains, and the packs of rounds that were never committed. No reader uses
/// those objects, so a sweep can stop at any point. It ignores keys that are not part of the format.
/// </summary>
internal sealed class Sweeper(BackupRepository repository, Timeline timeline, PackLiveness liveness)
{
    private const int ConcurrentDeletes = 8;

    /// <summary>Returns the number of deleted checkpoints, packs and catalogs.</summary>
    public async Task<int> SweepAsync(CancellationToken cancellationToken)
    {
        var first = timeline.Horizon.FirstCheckpoint;
        var checkpoints = timeline.StoredCheckpoints.Where(sequence => sequence < first).Select(ObjectKeys.Checkpoint);
        var catalogs = timeline
            .CatalogSizes.Keys.Where(key => ObjectKeys.RangeOfCatalog(key)?.First < first)
            .Except(timeline.Horizon.Catalogs);
        var deleted = await DeleteAsync(checkpoints.ToAsyncEnumerable(), cancellationToken);
        deleted += await DeleteAsync(ListUnusedPacksAsync(cancellationToken), cancellationToken);
        deleted += await DeleteAsync(catalogs.ToAsyncEnumerable(), cancellationToken);

        var horizons = await Timeline.ListNumbersAsync(repository, ObjectKeys.Horizons, cancellationToken);
        var replaced = horizons.Where(number => number < first).Select(ObjectKeys.Horizon);
        await DeleteAsync(replaced.ToAsyncEnumerable(), cancellationToken);
        return deleted;
    }

    /// <summary>Merges the listing of the packs with the segments. Both are ordered by checkpoint.</summary>
    private async IAsyncEnumerable<string> ListUnusedPacksAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var retained = new RetainedBlocks(timeline.Horizon);
        await using var segments = timeline
            .ReadAsync(timeline.Sources, onDamage: null, cancellationToken)
            .GetAsyncEnumerator(cancellationToken);
        var coveredThrough = 0L;
        HashSet<string> live = [];
        await foreach (var pack in repository.Store.ListAsync(ObjectKeys.Packs, cancellationToken))
        {
            // A pack for a checkpoint that does not exist yet may belong to the round that is in progress.
            if (ObjectKeys.SequenceOfPack(pack.Key) is not { } sequence || sequence > timeline.Last)
                continue;
            while (sequence > coveredThrough)
            {
                if (!await segments.MoveNextAsync())
                    yield break;
                coveredThrough = segments.Current.Last;
                live = await liveness.FindAsync(segments.Current, retained, cancellationToken);
            }

            if (!live.Contains(pack.Key))
                yield return pack.Key;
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

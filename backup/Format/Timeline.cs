using System.Runtime.CompilerServices;
using GitOpsKafka.Backup.Storage;

namespace GitOpsKafka.Backup.Format;

/// <summary>The checkpoints and catalogs that a backup had when it was listed. Immutable.</summary>
internal sealed class Timeline
{
    private const int SegmentsInFlight = 8;

    private readonly BackupRepository _repository;

    private Timeline(
        BackupRepository repository,
        Horizon horizon,
        List<long> checkpoints,
        Dictionary<string, long> catalogSizes
    )
    {
        _repository = repository;
        Horizon = horizon;
        StoredCheckpoints = checkpoints;
        CatalogSizes = catalogSizes;

        // A catalog or a horizon proves that a checkpoint existed, even if its object has been lost.
        var catalogs = catalogSizes.Keys.Select(SourceOfCatalog).ToList();
        var provenByHorizon = horizon.FirstCheckpoint > 1 ? horizon.FirstCheckpoint : 0;
        Last = catalogs.Select(catalog => catalog.Last).Concat(checkpoints).Append(provenByHorizon).Max();
        Sources = ChooseSources(catalogs);
    }

    public Horizon Horizon { get; }

    /// <summary>The newest checkpoint, or 0 if there is none.</summary>
    public long Last { get; }

    /// <summary>The checkpoints that have an object, in ascending order. Some may have expired.</summary>
    public IReadOnlyList<long> StoredCheckpoints { get; }

    /// <summary>The size of each stored catalog by its key. Some may have expired.</summary>
    public IReadOnlyDictionary<string, long> CatalogSizes { get; }

    /// <summary>The objects that describe all retained checkpoints and blocks, oldest first.</summary>
    public IReadOnlyList<SegmentSource> Sources { get; }

    public static async Task<Timeline> LoadAsync(BackupRepository repository, CancellationToken cancellationToken) =>
        await LoadAsync(repository, await ReadHorizonAsync(repository, cancellationToken), cancellationToken);

    public static async Task<Timeline> LoadAsync(
        BackupRepository repository,
        Horizon horizon,
        CancellationToken cancellationToken
    )
    {
        var catalogs = await repository
            .Store.ListAsync(ObjectKeys.Catalogs, cancellationToken)
            .Where(item => ObjectKeys.RangeOfCatalog(item.Key) is not null)
            .ToDictionaryAsync(item => item.Key, item => item.Size, cancellationToken: cancellationToken);
        var checkpoints = await ListNumbersAsync(repository, ObjectKeys.Checkpoints, cancellationToken);
        return new Timeline(repository, horizon, checkpoints, catalogs);
    }

    /// <summary>Returns the newest horizon.</summary>
    public static async Task<Horizon> ReadHorizonAsync(BackupRepository repository, CancellationToken cancellationToken)
    {
        string? vanished = null;
        while (await ListNumbersAsync(repository, ObjectKeys.Horizons, cancellationToken) is [.., var newest])
        {
            var key = ObjectKeys.Horizon(newest);
            if (await repository.GetDocumentAsync<Horizon>(key, cancellationToken) is { } horizon)
                return horizon;

            // Retention may have replaced the horizon since the listing.
            if (key == vanished)
                throw Damage.Missing(repository.Location, key);
            vanished = key;
        }

        return Horizon.None;
    }

    /// <summary>Lists the numbers of the checkpoints or of the horizons, in ascending order.</summary>
    public static async Task<List<long>> ListNumbersAsync(
        BackupRepository repository,
        string folder,
        CancellationToken cancellationToken
    )
    {
        var numbers = new List<long>();
        await foreach (var item in repository.Store.ListAsync(folder, cancellationToken))
        {
            if (ObjectKeys.NumberOf(item.Key) is { } number)
                numbers.Add(number);
        }

        return numbers;
    }

    public async Task<Segment> ReadAsync(SegmentSource source, CancellationToken cancellationToken)
    {
        if (!source.IsCatalog)
            return Segment.Of(_repository, await _repository.ReadCheckpointAsync(source.First, cancellationToken));
        if (!CatalogSizes.TryGetValue(source.Key, out var size))
            throw Damage.Missing(_repository.Location, source.Key);
        return await Segment.ReadCatalogAsync(_repository, new StoredObject(source.Key, size), cancellationToken);
    }

    /// <summary>Reads segments in order, and checks the hash chain between adjacent ones.</summary>
    /// <param name="onDamage">Receives the error of each segment that is then skipped. If null, it is thrown.</param>
    public async IAsyncEnumerable<Segment> ReadAsync(
        IEnumerable<SegmentSource> sources,
        Action<BackupException>? onDamage,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        Segment? previous = null;
        var results = Prefetch.SelectAsync(
            sources.ToAsyncEnumerable(),
            SegmentsInFlight,
            TryReadAsync,
            cancellationToken
        );
        await foreach (var (segment, error) in results)
        {
            if ((error ?? CheckChain(previous, segment!)) is { } damage)
            {
                if (onDamage is null)
                    throw damage;
                onDamage(damage);
            }

            previous = segment;
            if (segment is not null)
                yield return segment;
        }
    }

    private static SegmentSource SourceOfCatalog(string key)
    {
        var (first, last) = ObjectKeys.RangeOfCatalog(key).GetValueOrDefault();
        return new SegmentSource(first, last, IsCatalog: true);
    }

    private async Task<(Segment? Segment, BackupException? Error)> TryReadAsync(
        SegmentSource source,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return (await ReadAsync(source, cancellationToken), null);
        }
        catch (BackupException exception) when (Damage.Of(exception) is not null)
        {
            return (null, exception);
        }
    }

    private BackupException? CheckChain(Segment? previous, Segment segment)
    {
        if (previous?.Last != segment.First - 1 || previous.Checkpoints[^1].Hash == segment.Checkpoints[0].PreviousHash)
            return null;
        return Damage.Corrupt(_repository.Location, previous.Key, $"{segment.Key} expects another hash for it");
    }

    private List<SegmentSource> ChooseSources(List<SegmentSource> catalogs)
    {
        var sources = Horizon.Catalogs.Select(SourceOfCatalog).ToList();
        var next = Math.Max(Horizon.FirstCheckpoint, sources.LastOrDefault().Last + 1);

        // Catalogs overlap only if two processes folded concurrently. Any choice among them has the same entries.
        var byFirst = catalogs.ToLookup(catalog => catalog.First);
        while (next <= Last)
        {
            var single = new SegmentSource(next, next, IsCatalog: false);
            var source = byFirst[next].DefaultIfEmpty(single).MaxBy(catalog => catalog.Last);
            sources.Add(source);
            next = source.Last + 1;
        }

        return sources;
    }
}

using System.Runtime.CompilerServices;
using GitOpsKafka.Backup.Storage;

namespace GitOpsKafka.Backup.Format.Catalogs;

/// <summary>The checkpoints and catalogs that a backup had when it was listed. Thread-safe.</summary>
internal sealed class Timeline
{
    private const int SegmentsInFlight = 8;

    private readonly BackupRepository _repository;
    private readonly HashSet<long> _present;
    private volatile List<StoredObject>? _packs;

    private Timeline(
        BackupRepository repository,
        Horizon horizon,
        List<long> checkpoints,
        List<long> copies,
        Dictionary<string, long> catalogSizes,
        DamageLog log
    )
    {
        _repository = repository;
        Horizon = horizon;
        StoredCheckpoints = checkpoints;
        CopiedCheckpoints = copies;
        _present = [.. checkpoints, .. copies];
        Log = log;
        CatalogSizes = catalogSizes;

        // A copy, a catalog or a horizon proves that a checkpoint existed, even if its object has been lost.
        var catalogs = catalogSizes.Keys.Select(SourceOfCatalog).ToList();
        var provenByHorizon = horizon.FirstCheckpoint > 1 ? horizon.FirstCheckpoint : 0;
        Last = catalogs.Select(catalog => catalog.Last).Concat(_present).Append(provenByHorizon).Max();
        Sources = ChooseSources(catalogs);
    }

    public Horizon Horizon { get; }

    /// <summary>The newest checkpoint, or 0 if there is none.</summary>
    public long Last { get; }

    /// <summary>The checkpoints that have an object, in ascending order. Some may have expired.</summary>
    public IReadOnlyList<long> StoredCheckpoints { get; }

    /// <summary>The checkpoints that have a copy, in ascending order.</summary>
    public IReadOnlyList<long> CopiedCheckpoints { get; }

    /// <summary>The damage that all reads of this timeline have found.</summary>
    public DamageLog Log { get; }

    /// <summary>The size of each stored catalog by its key. Some may have expired.</summary>
    public IReadOnlyDictionary<string, long> CatalogSizes { get; }

    /// <summary>The objects that describe all retained checkpoints and blocks, oldest first.</summary>
    public IReadOnlyList<SegmentSource> Sources { get; }

    public static async Task<Timeline> LoadAsync(BackupRepository repository, CancellationToken cancellationToken)
    {
        var log = new DamageLog();
        var horizon = await ReadHorizonAsync(repository, log, cancellationToken);
        return await LoadAsync(repository, horizon, log, cancellationToken);
    }

    public static Task<Timeline> LoadAsync(
        BackupRepository repository,
        Horizon horizon,
        CancellationToken cancellationToken
    ) => LoadAsync(repository, horizon, new DamageLog(), cancellationToken);

    /// <summary>Returns the newest horizon.</summary>
    public static Task<Horizon> ReadHorizonAsync(BackupRepository repository, CancellationToken cancellationToken) =>
        ReadHorizonAsync(repository, new DamageLog(), cancellationToken);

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
            if (ObjectKeys.NumberOf(item.Key[folder.Length..]) is { } number)
                numbers.Add(number);
        }

        return numbers;
    }

    /// <summary>Reads a checkpoint or its copy.</summary>
    public Task<Checkpoint> ReadCheckpointAsync(long sequence, CancellationToken cancellationToken) =>
        ReadCheckpointAsync(sequence, Log.Add, cancellationToken);

    public async Task<Segment> ReadCatalogAsync(SegmentSource source, CancellationToken cancellationToken)
    {
        if (!CatalogSizes.TryGetValue(source.Key, out var size))
            throw Damage.Missing(_repository.Location, source.Key);
        return await Segment.ReadCatalogAsync(_repository, new StoredObject(source.Key, size), cancellationToken);
    }

    /// <summary>
    /// Reads segments in order, and checks the hash chain between adjacent ones. The checkpoints of a damaged catalog
    /// replace it, and unreadable checkpoints yield a segment with a <see cref="Segment.Loss"/>.
    /// </summary>
    /// <param name="onDamage">
    /// Receives each error, as <see cref="Log"/> does. If it is null, a broken chain is thrown, because an intact
    /// object with other content is not an accident of the storage.
    /// </param>
    public async IAsyncEnumerable<Segment> ReadAsync(
        IEnumerable<SegmentSource> sources,
        Action<BackupException>? onDamage,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        Segment? previous = null;
        await foreach (var segment in ReadOrReplaceAsync(sources, catalog: null, Report, cancellationToken))
        {
            if (CheckChain(previous, segment) is { } broken)
            {
                if (onDamage is null)
                    throw broken;
                Report(broken);
            }

            previous = segment.Loss is null ? segment : null;
            yield return segment;
        }

        void Report(BackupException error)
        {
            Log.Add(error);
            onDamage?.Invoke(error);
        }
    }

    /// <summary>Yields the entries of all packs that were written for lost checkpoints, by any attempt.</summary>
    public async IAsyncEnumerable<BlockEntry> ReadUnlistedAsync(
        Segment lost,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        _packs ??= await _repository
            .Store.ListAsync(ObjectKeys.Packs, cancellationToken)
            .ToListAsync(cancellationToken);
        var packs = _packs
            .Where(pack =>
                ObjectKeys.SequenceOfPack(pack.Key) is { } number && number >= lost.First && number <= lost.Last
            )
            .ToAsyncEnumerable();
        await foreach (var entries in Prefetch.SelectAsync(packs, SegmentsInFlight, ReadIndexAsync, cancellationToken))
        {
            foreach (var entry in entries)
                yield return entry;
        }

        async Task<List<BlockEntry>> ReadIndexAsync(StoredObject pack, CancellationToken token)
        {
            try
            {
                return await PackIndex.ReadUnlistedAsync(_repository, pack, token);
            }
            catch (BackupException error) when (Damage.Of(error) is not null)
            {
                // Every offset of a lost checkpoint that no entry covers is reported as lost.
                Log.Add(error);
                return [];
            }
        }
    }

    private static async Task<Timeline> LoadAsync(
        BackupRepository repository,
        Horizon horizon,
        DamageLog log,
        CancellationToken cancellationToken
    )
    {
        // Catalogs and copies are stored after their checkpoints, so they are listed before them.
        var catalogs = await repository
            .Store.ListAsync(ObjectKeys.Catalogs, cancellationToken)
            .Where(item => ObjectKeys.RangeOfCatalog(item.Key) is not null)
            .ToDictionaryAsync(item => item.Key, item => item.Size, cancellationToken: cancellationToken);
        var copies = await ListNumbersAsync(repository, Copies.KeyOf(ObjectKeys.Checkpoints), cancellationToken);
        var checkpoints = await ListNumbersAsync(repository, ObjectKeys.Checkpoints, cancellationToken);
        return new Timeline(repository, horizon, checkpoints, copies, catalogs, log);
    }

    private static async Task<Horizon> ReadHorizonAsync(
        BackupRepository repository,
        DamageLog log,
        CancellationToken cancellationToken
    )
    {
        long? unreadable = null;
        while (true)
        {
            var copies = await ListNumbersAsync(repository, Copies.KeyOf(ObjectKeys.Horizons), cancellationToken);
            var originals = await ListNumbersAsync(repository, ObjectKeys.Horizons, cancellationToken);
            var newest = Math.Max(copies.LastOrDefault(), originals.LastOrDefault());
            if (newest == 0)
                return Horizon.None;
            try
            {
                var key = ObjectKeys.Horizon(newest);
                return (await Copies.ReadAsync<Horizon>(repository, key, log.Add, cancellationToken)).Value;
            }
            catch (BackupException error) when (Damage.Of(error) is not null)
            {
                // The first failure may only mean that retention has replaced the horizon since the listing.
                if (newest == unreadable)
                {
                    log.Add(error);
                    return new Horizon { FirstCheckpoint = newest, IsLost = true };
                }

                unreadable = newest;
            }
        }
    }

    private static SegmentSource SourceOfCatalog(string key)
    {
        var (first, last) = ObjectKeys.RangeOfCatalog(key).GetValueOrDefault();
        return new SegmentSource(first, last, IsCatalog: true);
    }

    private async Task<Checkpoint> ReadCheckpointAsync(
        long sequence,
        Action<BackupException> onDamage,
        CancellationToken cancellationToken
    )
    {
        var key = ObjectKeys.Checkpoint(sequence);
        var (checkpoint, hash) = await Copies.ReadAsync<Checkpoint>(_repository, key, onDamage, cancellationToken);
        if (checkpoint.Sequence != sequence)
            throw Damage.Corrupt(_repository.Location, key, $"it contains checkpoint {checkpoint.Sequence}");
        return checkpoint with { Hash = hash };
    }

    /// <param name="catalog">The damaged catalog that the sources replace, or null.</param>
    private async IAsyncEnumerable<Segment> ReadOrReplaceAsync(
        IEnumerable<SegmentSource> sources,
        DamagedObject? catalog,
        Action<BackupException> report,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var results = Prefetch.SelectAsync(
            sources.ToAsyncEnumerable(),
            SegmentsInFlight,
            TryReadAsync,
            cancellationToken
        );
        await foreach (var (source, segment, error) in results)
        {
            // An expired checkpoint is expected to be gone, unless the horizon lists it.
            var isExpected =
                !source.IsCatalog && source.Last < Horizon.FirstCheckpoint && (catalog is not null || Horizon.IsLost);
            if (error is not null && !isExpected)
                report(error);
            if (segment is not null)
            {
                yield return segment;
                continue;
            }

            var damage = Damage.Of(error!)!;
            if (!source.IsCatalog)
            {
                var cause = isExpected ? catalog ?? damage : damage;
                yield return Segment.Of(_repository, new LostCheckpoints(source.First, source.Last, cause));
                continue;
            }

            var checkpoints = Cover(source.First, source.Last, catalogs: []);
            await foreach (var replacement in ReadOrReplaceAsync(checkpoints, damage, report, cancellationToken))
                yield return replacement;
        }
    }

    private async Task<(SegmentSource Source, Segment? Segment, BackupException? Error)> TryReadAsync(
        SegmentSource source,
        CancellationToken cancellationToken
    )
    {
        if (!source.IsCatalog && source.Last > source.First)
        {
            var missing = Damage.MissingCheckpoints(source.First, source.Last);
            return (source, null, Damage.ToError(_repository.Location, missing));
        }

        try
        {
            if (source.IsCatalog)
                return (source, await ReadCatalogAsync(source, cancellationToken), null);
            BackupException? ofOriginal = null;
            var checkpoint = await ReadCheckpointAsync(source.First, error => ofOriginal = error, cancellationToken);
            return (source, Segment.Of(_repository, checkpoint), ofOriginal);
        }
        catch (BackupException exception) when (Damage.Of(exception) is not null)
        {
            return (source, null, exception);
        }
    }

    private BackupException? CheckChain(Segment? previous, Segment segment)
    {
        // A checkpoint that was written after a lost one does not have its hash.
        if (segment.Checkpoints is not [{ PreviousHash: { } expected }, ..])
            return null;
        if (previous?.Last != segment.First - 1 || previous.Checkpoints[^1].Hash == expected)
            return null;
        var damage = new DamagedObject(previous.Key, $"is corrupt: {segment.Key} expects another hash for it");
        return Damage.ToError(_repository.Location, damage with { IsReplaced = true });
    }

    private List<SegmentSource> ChooseSources(List<SegmentSource> catalogs)
    {
        if (Horizon.IsLost)
            return Cover(1, Last, catalogs);
        var unfolded = (Horizon.Unfolded ?? []).SelectMany(range => Cover(range.First, range.Last, catalogs: []));
        var older = Horizon.Catalogs.Select(SourceOfCatalog).Concat(unfolded).OrderBy(source => source.First).ToList();
        return [.. older, .. Cover(Math.Max(Horizon.FirstCheckpoint, older.LastOrDefault().Last + 1), Last, catalogs)];
    }

    /// <summary>Returns the sources for a range of checkpoints. A series of missing ones is one source.</summary>
    private List<SegmentSource> Cover(long first, long last, List<SegmentSource> catalogs)
    {
        // Catalogs overlap only if two processes folded concurrently. Any choice among them has the same entries.
        var byFirst = catalogs.ToLookup(catalog => catalog.First);
        var sources = new List<SegmentSource>();
        for (var next = first; next <= last; next = sources[^1].Last + 1)
        {
            var end = next;
            while (end < last && IsMissing(end) && IsMissing(end + 1))
                end++;
            var unfolded = new SegmentSource(next, end, IsCatalog: false);
            sources.Add(byFirst[next].DefaultIfEmpty(unfolded).MaxBy(catalog => catalog.Last));
        }

        return sources;

        bool IsMissing(long sequence) => !_present.Contains(sequence) && !byFirst.Contains(sequence);
    }
}

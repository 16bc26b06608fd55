using System.Runtime.CompilerServices;
using GitOpsKafka.Backup.Storage;

namespace GitOpsKafka.Backup.Format.Packs;

/// <summary>
/// Consecutive checkpoints with their packs, as a catalog or a single checkpoint describes them. It is the unit in
/// which indexes are loaded, so it bounds the memory of every reader. Immutable.
/// </summary>
internal sealed class Segment
{
    private const int IndexesInFlight = 8;
    private const int TailLength = 64 * 1024;

    private readonly BackupRepository _repository;
    private readonly CatalogIndex _index;

    private Segment(BackupRepository repository, string key, bool isCatalog, CatalogIndex index)
    {
        _repository = repository;
        _index = index;
        Key = key;
        IsCatalog = isCatalog;
    }

    /// <summary>The key of the catalog or the checkpoint.</summary>
    public string Key { get; }

    public bool IsCatalog { get; }

    public IReadOnlyList<CheckpointInfo> Checkpoints => _index.Checkpoints;

    public IReadOnlyList<TopicSpan> Topics => _index.Topics;

    public IReadOnlyList<PackReference> Packs => _index.Packs;

    /// <summary>Null unless the checkpoints are unreadable. Such a segment lists nothing.</summary>
    public LostCheckpoints? Loss { get; private init; }

    public long First => Loss?.First ?? Checkpoints[0].Sequence;

    public long Last => Loss?.Last ?? Checkpoints[^1].Sequence;

    private Checkpoint? Checkpoint { get; init; }

    public static Segment Of(BackupRepository repository, LostCheckpoints loss) =>
        new(repository, ObjectKeys.Checkpoint(loss.First), isCatalog: false, new CatalogIndex([], [], [], []))
        {
            Loss = loss,
        };

    public static Segment Of(BackupRepository repository, Checkpoint checkpoint)
    {
        var sequence = checkpoint.Sequence;
        var topics = checkpoint.Topics.Select(topic => new TopicSpan(topic.Name, topic.Id, sequence, sequence));
        var index = new CatalogIndex([CheckpointInfo.Of(checkpoint)], [.. topics], checkpoint.Packs, []);
        return new Segment(repository, ObjectKeys.Checkpoint(sequence), isCatalog: false, index)
        {
            Checkpoint = checkpoint with { Groups = [], Acls = [] },
        };
    }

    public static async Task<Segment> ReadCatalogAsync(
        BackupRepository repository,
        StoredObject catalog,
        CancellationToken cancellationToken
    )
    {
        var (key, size) = catalog;
        if (size <= Footer.Length)
            throw Damage.Corrupt(repository.Location, key, "it is truncated");

        var tail = new byte[Math.Min(size, TailLength)];
        await repository.ReadExactlyAsync(key, size - tail.Length, tail, cancellationToken);
        var length = Footer.ReadIndexLength(tail, Footer.CatalogMagic);
        var position = size - Footer.Length - length;
        if (length < 0 || position < 0)
            throw Damage.Corrupt(repository.Location, key, "its footer is invalid");
        if (length + Footer.Length > tail.Length)
        {
            tail = new byte[length + Footer.Length];
            await repository.ReadExactlyAsync(key, position, tail, cancellationToken);
        }

        var document = tail.AsSpan(tail.Length - Footer.Length - length, length);
        var index = repository.DecodeDocument<CatalogIndex>(key, position, document);
        var segment = new Segment(repository, key, isCatalog: true, index);
        if (index.Checkpoints.Count == 0 || key != ObjectKeys.Catalog(segment.First, segment.Last))
            throw Damage.Corrupt(repository.Location, key, "it contains other checkpoints than its name says");
        return segment;
    }

    /// <summary>Returns where each history ends, or null unless the segment is one readable checkpoint.</summary>
    public Dictionary<HistoryKey, long>? GetNextOffsets() => Checkpoint?.GetNextOffsets();

    /// <summary>
    /// Yields the entries that can be read, and the places of the others. The indexes in the packs replace a damaged
    /// section of a catalog.
    /// </summary>
    /// <param name="through">The last checkpoint whose packs are included.</param>
    public async IAsyncEnumerable<IndexPart> ReadPartsAsync(
        IReadOnlySet<string> topicIds,
        long through,
        DamageLog log,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var laterPacks = ObjectKeys.PacksOf(through + 1);
        if (IsCatalog)
        {
            var unread = new HashSet<string>();
            var entries = await ReadSectionsAsync(topicIds, OnDamage, cancellationToken);
            yield return new IndexPart(entries.Where(entry => IsIncluded(entry.PackKey)));
            topicIds = unread;

            void OnDamage(CatalogSection section, BackupException error)
            {
                unread.Add(section.TopicId);
                log.Add(error);
            }
        }

        var packs = Packs.Where(pack => IsIncluded(pack.Key) && TopicsOf(pack).Any()).ToAsyncEnumerable();
        await foreach (var part in Prefetch.SelectAsync(packs, IndexesInFlight, ReadPackAsync, cancellationToken))
            yield return part;

        bool IsIncluded(string packKey) => string.CompareOrdinal(packKey, laterPacks) < 0;

        IEnumerable<string> TopicsOf(PackReference pack) =>
            IsCatalog ? topicIds : pack.TopicIds.Where(topicIds.Contains);

        async Task<IndexPart> ReadPackAsync(PackReference pack, CancellationToken token)
        {
            try
            {
                var index = await PackIndex.ReadAsync(_repository, pack, token);
                return new IndexPart(index.Where(entry => topicIds.Contains(entry.History.TopicId)));
            }
            catch (BackupException error) when (Damage.Of(error) is { } damage)
            {
                // A pack of a catalog may have expired, which only the damaged section would show.
                if (!IsCatalog)
                    log.Add(error);
                return new IndexPart([], damage, TopicsOf(pack).ToHashSet());
            }
        }
    }

    /// <summary>Yields the entries in the order of the packs and of the blocks in them.</summary>
    public async IAsyncEnumerable<BlockEntry> ReadEntriesAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        if (IsCatalog)
        {
            foreach (var entry in await ReadSectionsAsync(topicIds: null, (_, error) => throw error, cancellationToken))
                yield return entry;
            yield break;
        }

        var indexes = Prefetch.SelectAsync(
            Packs.ToAsyncEnumerable(),
            IndexesInFlight,
            (pack, token) => PackIndex.ReadAsync(_repository, pack, token),
            cancellationToken
        );
        await foreach (var entries in indexes)
        {
            foreach (var entry in entries)
                yield return entry;
        }
    }

    private async Task<IEnumerable<BlockEntry>> ReadSectionsAsync(
        IReadOnlySet<string>? topicIds,
        Action<CatalogSection, BackupException> onDamage,
        CancellationToken cancellationToken
    )
    {
        var sections = _index.Sections.Where(section => topicIds?.Contains(section.TopicId) != false).ToList();
        if (sections.Count == 0)
            return [];

        var start = sections[0].Position;
        var bytes = new byte[sections[^1].Position + sections[^1].Length - start];
        await _repository.ReadExactlyAsync(Key, start, bytes, cancellationToken);

        var byPack = Packs.Select(_ => new List<BlockEntry>()).ToList();
        using var codec = _repository.CreateCodec();
        foreach (var section in sections)
        {
            var frame = bytes.AsSpan(section.Position - start, section.Length);
            if (Hashes.Hex(frame) != section.Hash)
            {
                var problem = $"the hash of the section at byte {section.Position} does not match";
                onDamage(section, Damage.Corrupt(_repository.Location, Key, problem));
                continue;
            }

            try
            {
                ParseSection(codec.Decode(Key, section.Position, frame), byPack);
            }
            catch (InvalidDataException exception)
            {
                throw Damage.Corrupt(_repository.Location, Key, exception.Message, exception);
            }
        }

        return byPack.SelectMany(entries => entries.OrderBy(entry => entry.Position));
    }

    private void ParseSection(byte[] section, List<List<BlockEntry>> byPack)
    {
        var reader = new ByteReader(section);
        BlockEntry? entry = null;
        while (!reader.IsAtEnd)
        {
            var pack = reader.ReadLength();
            if (pack >= Packs.Count)
                throw new InvalidDataException("an entry refers to an unknown pack");
            entry = BlockEntries.Read(ref reader, section, Packs[pack].Key, entry);
            byPack[pack].Add(entry);
        }
    }
}

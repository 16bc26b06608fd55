using System.Buffers;

namespace GitOpsKafka.Backup.Format.Catalogs;

/// <summary>Folds consecutive checkpoints and the indexes of their packs into one catalog. Not thread-safe.</summary>
internal sealed class CatalogBuilder(BackupRepository repository)
{
    /// <summary>The number of checkpoints in a full catalog, which is one hour at the default interval.</summary>
    public const int MaxCheckpoints = 60;

    // Bounds the memory of the builder and of the readers. One hour of 2,000 busy partitions has about 11 MiB.
    private const int MaxEntryBytes = 12 * 1024 * 1024;

    private readonly List<CheckpointInfo> _checkpoints = [];
    private readonly List<PackReference> _packs = [];
    private readonly TopicSpanList _topics = new();
    private readonly SortedDictionary<string, ArrayBufferWriter<byte>> _sections = new(StringComparer.Ordinal);
    private long _entryBytes;

    public bool IsEmpty => _checkpoints.Count == 0;

    public bool IsFull => _checkpoints.Count >= MaxCheckpoints || _entryBytes >= MaxEntryBytes;

    /// <summary>Adds the segment of the next checkpoint. It adds nothing if it fails.</summary>
    public async Task AddAsync(Segment segment, CancellationToken cancellationToken)
    {
        var entries = await segment.ReadEntriesAsync(cancellationToken).ToListAsync(cancellationToken);
        var ordinals = new Dictionary<string, int>();
        foreach (var pack in segment.Packs)
        {
            ordinals[pack.Key] = _packs.Count;
            _packs.Add(pack with { TopicIds = [] });
        }

        foreach (var entry in entries)
        {
            if (!_sections.TryGetValue(entry.History.TopicId, out var section))
                _sections[entry.History.TopicId] = section = new ArrayBufferWriter<byte>();
            var start = section.WrittenCount;
            section.WriteUnsigned(ordinals[entry.PackKey]);
            BlockEntries.Write(section, entry);
            _entryBytes += section.WrittenCount - start;
        }

        _checkpoints.AddRange(segment.Checkpoints);
        _topics.AddRange(segment.Topics);
    }

    /// <summary>Stores the catalog. An existing catalog with the same key has the same entries, so it stays.</summary>
    public async Task WriteAsync(CancellationToken cancellationToken)
    {
        var key = ObjectKeys.Catalog(_checkpoints[0].Sequence, _checkpoints[^1].Sequence);
        await repository.Store.CreateAsync(key, Encode(key), cancellationToken);
    }

    private ReadOnlyMemory<byte> Encode(string key)
    {
        using var codec = repository.CreateCodec();
        var content = new ArrayBufferWriter<byte>();
        var sections = new List<CatalogSection>();
        foreach (var (topicId, entries) in _sections)
        {
            var frame = content.GetSpan(FrameCodec.MaxLength(entries.WrittenCount));
            var length = codec.Encode(key, content.WrittenCount, entries.WrittenSpan, compress: true, frame);
            sections.Add(new CatalogSection(topicId, content.WrittenCount, length, Hashes.Hex(frame[..length])));
            content.Advance(length);
        }

        var index = new CatalogIndex(_checkpoints, _topics.Spans, _packs, sections);
        var document = Documents.Encode(codec, key, content.WrittenCount, index);
        content.WriteBytes(document);
        Footer.Write(content.GetSpan(Footer.Length), document.Length, Footer.CatalogMagic);
        content.Advance(Footer.Length);
        return content.WrittenMemory;
    }
}

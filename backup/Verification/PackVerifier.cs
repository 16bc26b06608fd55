namespace GitOpsKafka.Backup.Verification;

/// <summary>Checks the retained packs of each segment. Not thread-safe.</summary>
/// <param name="sizes">The size of each stored pack by its key.</param>
/// <param name="download">Whether all indexes and blocks are read.</param>
internal sealed class PackVerifier(
    BackupRepository repository,
    RetainedBlocks retained,
    IReadOnlyDictionary<string, long> sizes,
    bool download,
    FindingList findings
)
{
    private readonly BlockReader _blocks = new(repository);
    private readonly Dictionary<(string PackKey, long Position), DamagedObject> _damagedBlocks = [];

    public int Packs { get; private set; }

    public long Bytes { get; private set; }

    public long Records { get; private set; }

    public async Task CheckAsync(Segment segment, CancellationToken cancellationToken)
    {
        var names = segment.Topics.DistinctBy(topic => topic.Id).ToDictionary(topic => topic.Id, topic => topic.Name);
        var folded = await ReadFoldedEntriesAsync(segment, cancellationToken);
        foreach (var pack in segment.Packs)
        {
            // If a catalog's entries are unreadable, an old pack that is gone may have expired.
            var isNeeded = folded?.Contains(pack.Key) ?? (!segment.IsCatalog || sizes.ContainsKey(pack.Key));
            if (retained.IsOld(pack.Key) && !isNeeded)
                continue;
            Packs++;
            Bytes += pack.Size;

            var entries = folded?[pack.Key].ToList();
            var topics = NamesOf(entries?.Select(entry => entry.History.TopicId) ?? pack.TopicIds, names);
            if (!sizes.TryGetValue(pack.Key, out var size))
                findings.Add(pack.Key, "is missing", topics);
            else if (size != pack.Size)
                findings.Add(pack.Key, $"is corrupt: it has {size} bytes instead of {pack.Size}", topics);
            if (download && size > 0)
                await CheckContentAsync(pack, entries, topics, names, cancellationToken);
        }
    }

    /// <summary>Returns why a block cannot be read, or null if the checks have found no reason.</summary>
    public DamagedObject? DamageOf(BlockEntry block)
    {
        if (!sizes.TryGetValue(block.PackKey, out var size))
            return new DamagedObject(block.PackKey, "is missing");
        if (size < block.Position + block.Length)
            return new DamagedObject(block.PackKey, "is corrupt: it is truncated");
        return _damagedBlocks.GetValueOrDefault((block.PackKey, block.Position));
    }

    /// <param name="names">The names of the topics by their IDs.</param>
    public async Task CheckBlocksAsync(
        IAsyncEnumerable<BlockEntry> entries,
        Dictionary<string, string> names,
        CancellationToken cancellationToken
    )
    {
        await foreach (var block in _blocks.ReadAsync(entries, Report, cancellationToken))
        {
            try
            {
                using (block)
                    Records += CountRecords(block);
            }
            catch (BackupException exception) when (Damage.Of(exception) is { } damage)
            {
                Report(block.Entry, damage);
            }
        }

        void Report(BlockEntry entry, DamagedObject damage)
        {
            _damagedBlocks[(entry.PackKey, entry.Position)] = damage;
            findings.Add(damage, NamesOf([entry.History.TopicId], names));
        }
    }

    // A history that its checkpoint omits has no name, and is never restored.
    private static IEnumerable<string> NamesOf(IEnumerable<string> topicIds, Dictionary<string, string> names) =>
        topicIds.Where(names.ContainsKey).Select(id => names[id]);

    /// <summary>Returns a catalog's retained entries by pack, or null if they are unneeded or unreadable.</summary>
    private async Task<ILookup<string, BlockEntry>?> ReadFoldedEntriesAsync(
        Segment segment,
        CancellationToken cancellationToken
    )
    {
        var isNeeded =
            download
            || segment.Packs.Any(pack => retained.IsOld(pack.Key) || sizes.GetValueOrDefault(pack.Key) != pack.Size);
        if (!segment.IsCatalog || !isNeeded)
            return null;
        try
        {
            return await segment
                .ReadEntriesAsync(cancellationToken)
                .Where(retained.Contains)
                .ToLookupAsync(entry => entry.PackKey, cancellationToken: cancellationToken);
        }
        catch (BackupException exception) when (Damage.Of(exception) is { } damage)
        {
            findings.Add(damage, segment.Topics.Select(topic => topic.Name));
            return null;
        }
    }

    /// <param name="entries">The entries that a restore would use, or null if it would use the pack's index.</param>
    private async Task CheckContentAsync(
        PackReference pack,
        List<BlockEntry>? entries,
        IEnumerable<string> topics,
        Dictionary<string, string> names,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var index = await PackIndex.ReadAsync(repository, pack, cancellationToken);
            entries ??= index;
        }
        catch (BackupException exception) when (Damage.Of(exception) is { } damage)
        {
            findings.Add(damage, topics);
        }

        if (entries is not null)
            await CheckBlocksAsync(entries.ToAsyncEnumerable(), names, cancellationToken);
    }

    private int CountRecords(DecodedBlock block)
    {
        var entry = block.Entry;
        try
        {
            var count = 0;
            var endOffset = 0L;
            foreach (var record in block)
            {
                count++;
                endOffset = record.Offset + 1;
            }

            if (count != entry.RecordCount || endOffset != entry.EndOffset)
                throw new InvalidDataException($"the block at byte {entry.Position} does not match its index entry");
            return count;
        }
        catch (InvalidDataException exception)
        {
            throw Damage.Corrupt(repository.Location, entry.PackKey, exception.Message, exception);
        }
    }
}

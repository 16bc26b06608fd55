using GitOpsKafka.Backup.Storage;

namespace GitOpsKafka.Backup.Format.Packs;

/// <summary>Reads the index of a pack.</summary>
internal static class PackIndex
{
    /// <summary>Returns the entries in the order of their blocks.</summary>
    public static async Task<List<BlockEntry>> ReadAsync(
        BackupRepository repository,
        PackReference pack,
        CancellationToken cancellationToken
    )
    {
        var tail = new byte[pack.IndexLength + Footer.Length];
        var position = pack.Size - tail.Length;
        await repository.ReadExactlyAsync(pack.Key, position, tail, cancellationToken);
        try
        {
            var frame = tail.AsSpan(0, pack.IndexLength);
            if (Footer.ReadIndexLength(tail, Footer.PackMagic) != frame.Length || Hashes.Hex(frame) != pack.IndexHash)
                throw new InvalidDataException("the hash of its index does not match");
            using var codec = repository.CreateCodec();
            return Parse(codec.Decode(pack.Key, position, frame), pack.Key);
        }
        catch (InvalidDataException exception)
        {
            throw Damage.Corrupt(repository.Location, pack.Key, exception.Message, exception);
        }
    }

    /// <summary>Reads the index of a pack whose checkpoint is lost, so that only its footer locates it.</summary>
    public static async Task<List<BlockEntry>> ReadUnlistedAsync(
        BackupRepository repository,
        StoredObject pack,
        CancellationToken cancellationToken
    )
    {
        var footer = new byte[Footer.Length];
        await repository.ReadExactlyAsync(pack.Key, Math.Max(pack.Size - footer.Length, 0), footer, cancellationToken);
        var length = Footer.ReadIndexLength(footer, Footer.PackMagic);
        var position = pack.Size - Footer.Length - length;
        if (length <= 0 || position < 0)
            throw Damage.Corrupt(repository.Location, pack.Key, "its footer is invalid");

        var frame = new byte[length];
        await repository.ReadExactlyAsync(pack.Key, position, frame, cancellationToken);
        try
        {
            using var codec = repository.CreateCodec();
            var entries = Parse(codec.Decode(pack.Key, position, frame), pack.Key);
            if (entries.Sum(entry => (long)entry.Length) != position || !entries.TrueForAll(IsConsistent))
                throw new InvalidDataException("its index is inconsistent");
            return entries;
        }
        catch (InvalidDataException exception)
        {
            throw Damage.Corrupt(repository.Location, pack.Key, exception.Message, exception);
        }
    }

    private static bool IsConsistent(BlockEntry entry) =>
        entry.Runs.CountBefore(entry.EndOffset) == entry.RecordCount
        && entry.Runs.CountBefore(entry.EndOffset - 1) == entry.RecordCount - 1;

    private static List<BlockEntry> Parse(byte[] index, string packKey)
    {
        var entries = new List<BlockEntry>();
        var reader = new ByteReader(index);
        while (!reader.IsAtEnd)
            entries.Add(BlockEntries.Read(ref reader, index, packKey, entries.LastOrDefault()));
        return entries;
    }
}

namespace GitOpsKafka.Backup.Format;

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

    private static List<BlockEntry> Parse(byte[] index, string packKey)
    {
        var entries = new List<BlockEntry>();
        var reader = new ByteReader(index);
        while (!reader.IsAtEnd)
            entries.Add(BlockEntries.Read(ref reader, index, packKey, entries.LastOrDefault()));
        return entries;
    }
}

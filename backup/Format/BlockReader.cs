using System.Runtime.CompilerServices;

namespace GitOpsKafka.Backup.Format;

/// <summary>Downloads, verifies and decodes blocks. The caller disposes each block. Thread-safe.</summary>
internal sealed class BlockReader(BackupRepository repository)
{
    private const int MaxRangeLength = 4 * 1024 * 1024;
    private const int MaxBlocksInRange = 4096;
    private const int RangesInFlight = 4;

    // Downloading this many unneeded bytes is cheaper than another request.
    private const int MaxSkippedLength = 128 * 1024;

    /// <summary>Reads one block with one request.</summary>
    public async Task<DecodedBlock> ReadAsync(BlockEntry entry, CancellationToken cancellationToken)
    {
        var (_, bytes) = await DownloadAsync([entry], cancellationToken);
        using var codec = repository.CreateCodec();
        var block = Decode(codec, entry, bytes.AsSpan(0, entry.Length));
        Buffers.Pool.Return(bytes);
        return block;
    }

    /// <summary>
    /// Yields the blocks in the order of the entries. It reads neighboring blocks with one request, and downloads up
    /// to 16 MiB ahead.
    /// </summary>
    public async IAsyncEnumerable<DecodedBlock> ReadAsync(
        IAsyncEnumerable<BlockEntry> entries,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        using var codec = repository.CreateCodec();
        var ranges = GroupAsync(entries, cancellationToken);
        var downloads = Prefetch.SelectAsync(ranges, RangesInFlight, DownloadAsync, cancellationToken);
        await foreach (var (range, bytes) in downloads)
        {
            foreach (var entry in range)
                yield return Decode(
                    codec,
                    entry,
                    bytes.AsSpan((int)(entry.Position - range[0].Position), entry.Length)
                );
            Buffers.Pool.Return(bytes);
        }
    }

    private static async IAsyncEnumerable<List<BlockEntry>> GroupAsync(
        IAsyncEnumerable<BlockEntry> entries,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var range = new List<BlockEntry>();
        await foreach (var entry in entries.WithCancellation(cancellationToken))
        {
            if (range.Count > 0 && !Continues(range, entry))
            {
                yield return range;
                range = [];
            }

            range.Add(entry);
        }

        if (range.Count > 0)
            yield return range;
    }

    private static bool Continues(List<BlockEntry> range, BlockEntry entry) =>
        entry.PackKey == range[0].PackKey
        && range.Count < MaxBlocksInRange
        && entry.Position - EndOf(range[^1]) is >= 0 and <= MaxSkippedLength
        && EndOf(entry) - range[0].Position <= MaxRangeLength;

    private static long EndOf(BlockEntry entry) => entry.Position + entry.Length;

    private async Task<(List<BlockEntry> Range, byte[] Bytes)> DownloadAsync(
        List<BlockEntry> range,
        CancellationToken cancellationToken
    )
    {
        var first = range[0];
        var length = (int)(EndOf(range[^1]) - first.Position);
        var bytes = Buffers.Pool.Rent(length);
        await repository.ReadExactlyAsync(first.PackKey, first.Position, bytes.AsMemory(0, length), cancellationToken);
        return (range, bytes);
    }

    private DecodedBlock Decode(FrameCodec codec, BlockEntry entry, Span<byte> frame)
    {
        try
        {
            if (!Hashes.Matches(frame, entry.Hash.Span))
                throw new InvalidDataException($"the hash of the block at byte {entry.Position} does not match");
            var records = Buffers.Pool.Rent(entry.RawLength);
            codec.Decode(entry.PackKey, entry.Position, frame, records.AsSpan(0, entry.RawLength));
            return new DecodedBlock(entry, records);
        }
        catch (InvalidDataException exception)
        {
            throw Damage.Corrupt(repository.Location, entry.PackKey, exception.Message, exception);
        }
    }
}

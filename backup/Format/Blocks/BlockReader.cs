using System.Runtime.CompilerServices;

namespace GitOpsKafka.Backup.Format.Blocks;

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
        var download = await DownloadAsync([entry], cancellationToken);
        try
        {
            using var codec = repository.CreateCodec();
            return Decode(codec, entry, FrameOf(entry, download));
        }
        finally
        {
            Buffers.Pool.Return(download.Bytes);
        }
    }

    /// <summary>
    /// Yields the blocks in the order of the entries. It reads neighboring blocks with one request, and downloads up
    /// to 16 MiB ahead.
    /// </summary>
    /// <param name="onDamage">Is called in place of each damaged block. If null, such a block is an error.</param>
    public async IAsyncEnumerable<DecodedBlock> ReadAsync(
        IAsyncEnumerable<BlockEntry> entries,
        Action<BlockEntry, DamagedObject>? onDamage,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        using var codec = repository.CreateCodec();
        var ranges = GroupAsync(entries, cancellationToken);
        var downloads = Prefetch.SelectAsync(ranges, RangesInFlight, DownloadAsync, cancellationToken);
        await foreach (var download in downloads)
        {
            foreach (var entry in download.Range)
            {
                DecodedBlock block;
                try
                {
                    block = await DecodeOrRereadAsync(codec, entry, download, cancellationToken);
                }
                catch (BackupException error) when (onDamage is not null && Damage.Of(error) is { } damage)
                {
                    onDamage(entry, damage);
                    continue;
                }

                yield return block;
            }

            Buffers.Pool.Return(download.Bytes);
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

    private async Task<Download> DownloadAsync(List<BlockEntry> range, CancellationToken cancellationToken)
    {
        var first = range[0];
        var length = (int)(EndOf(range[^1]) - first.Position);
        var bytes = Buffers.Pool.Rent(length);
        var buffer = bytes.AsMemory(0, length);
        var read = await repository.Store.ReadAsync(first.PackKey, first.Position, buffer, cancellationToken);
        return new Download(range, bytes, read);
    }

    /// <summary>A second request distinguishes a damaged object from a damaged response.</summary>
    private async ValueTask<DecodedBlock> DecodeOrRereadAsync(
        FrameCodec codec,
        BlockEntry entry,
        Download download,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return Decode(codec, entry, FrameOf(entry, download));
        }
        catch (BackupException) when (download.Length is not null)
        {
            return await ReadAsync(entry, cancellationToken);
        }
    }

    private Span<byte> FrameOf(BlockEntry entry, Download download)
    {
        var start = (int)(entry.Position - download.Range[0].Position);
        if (download.Length is null)
            throw Damage.Missing(repository.Location, entry.PackKey);
        if (download.Length < start + entry.Length)
            throw Damage.Corrupt(repository.Location, entry.PackKey, "it is truncated");
        return download.Bytes.AsSpan(start, entry.Length);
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

    /// <param name="Length">The number of bytes that the pack has in the range. Null if the pack is missing.</param>
    private sealed record Download(List<BlockEntry> Range, byte[] Bytes, int? Length);
}

using GitOpsKafka.Backup.Kafka.Codecs;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Restore.Records;

/// <summary>
/// Builds the batches that restore one block with the compression of the source. A large compressed batch is copied.
/// Kafka accepts only one batch of a partition in each request, so small batches are merged and compressed again,
/// unless copies take less space. Not thread-safe. See decision 0045.
/// </summary>
internal sealed class BatchAssembler(TargetPartition partition, PlannedBlock block) : IDisposable
{
    /// <summary>The uncompressed size from which a batch is worth its own request.</summary>
    private const int MinCopiedLength = 64 * 1024;

    /// <summary>The most by which the deltas of a record's offset and timestamp grow in a merged batch.</summary>
    private const int MaxGrowthPerRecord = 12;

    /// <summary>Bounds the memory for a large batch that is compressed again.</summary>
    private const int MaxRebuiltLength = 32 * 1024 * 1024;

    /// <summary>Libraries differ by a few percent at the same level, which is not worth a slower level.</summary>
    private const double SizeTolerance = 1.05;

    private readonly List<RecordBatch> _batches = [];

    /// <summary>The reusable batches that are merged into the open batch.</summary>
    private readonly List<(long Ordinal, StoredBatch Batch)> _merged = [];
    private RecordBatch? _open;
    private int _openCodec;

    /// <summary>The size that the records of the open batch had in the source.</summary>
    private double _sourceBytes;
    private StoredBatch? _source;
    private bool _isSourceRebuilt;
    private bool _isSourceCopied;

    /// <summary>Adds the next record. The block must not be disposed before <see cref="Finish"/>.</summary>
    /// <param name="ordinal">The number of restored records before this one in its partition.</param>
    public void Add(long ordinal, in StoredRecord stored)
    {
        if (stored.Batch != _source)
            BeginSource(ordinal, stored);
        if (_isSourceCopied)
            return;

        var record = BlockEncoder.ContentOf(stored);
        if (_open?.TryAppend(record) != true)
        {
            Close();
            Open(ordinal).TryAppend(record);
        }

        if (_source is null)
        {
            _sourceBytes += stored.Body.Length + MaxGrowthPerRecord;
            return;
        }

        _sourceBytes += (double)_source.Bytes.Length / _source.Header.RecordCount;
        _openCodec = BatchCodecs.Stronger(_openCodec, _source.Header.Codec);
    }

    /// <summary>Returns the sealed batches in order. The caller disposes them.</summary>
    public List<RecordBatch> Finish()
    {
        Close();
        foreach (var batch in _batches)
            batch.Seal(partition.Producer);
        return _batches;
    }

    public void Dispose() => _open?.Dispose();

    /// <summary>Decides how the batch of a record is restored, and makes room for it.</summary>
    private void BeginSource(long ordinal, in StoredRecord first)
    {
        if (_isSourceRebuilt)
            Close();
        _source = first.Batch;
        _isSourceCopied = _isSourceRebuilt = false;
        if (_source is not { } source)
            return;

        // The log start offset, or the end of an earlier attempt, can be within a batch.
        var isReusable = source.IsReusable && first.Offset == source.Header.BaseOffset;
        var mergedLength = source.UncompressedLength + ((long)MaxGrowthPerRecord * source.Header.RecordCount);
        if (
            source.UncompressedLength < MinCopiedLength
            && RecordBatchHeader.Length + mergedLength <= partition.BatchBytes
        )
        {
            if (_open?.Bytes.Length + mergedLength > partition.BatchBytes)
                Close();
            if (isReusable)
                _merged.Add((ordinal, source));
            return;
        }

        // The parts of a split batch compress less, so a large batch stays whole if the target accepts it.
        Close();
        _isSourceCopied =
            isReusable && (source.Bytes.Length <= partition.MaxBatchBytes || source.Header.RecordCount == 1);
        _isSourceRebuilt = !_isSourceCopied && source.Bytes.Length * SizeTolerance <= partition.MaxBatchBytes;
        if (_isSourceCopied)
            Copy(ordinal, source);
    }

    private RecordBatch Open(long ordinal)
    {
        // A record has up to two bytes more in a batch than in a block, unless it was compressed.
        var remaining = block.EndOrdinal - ordinal;
        var bytes = (block.Entry.RawLength * remaining / block.Entry.RecordCount) + (2 * remaining);
        var expected = (int)Math.Min(RecordBatchHeader.Length + bytes, partition.BatchBytes);
        _openCodec = BatchCodecs.None;
        _sourceBytes = 0;
        var limit = _isSourceRebuilt ? MaxRebuiltLength : partition.BatchBytes;
        return _open = new RecordBatch(partition.Id, ordinal, limit, expected);
    }

    private void Close()
    {
        if (_open is null)
            return;

        // If the producer used a high level, copies of its batches are cheaper than that level.
        var canCopyAll = _merged.Sum(source => source.Batch.Header.RecordCount) == _open.Count;
        if (_openCodec != BatchCodecs.None)
            BatchCompressor.Compress(_open, _openCodec, canCopyAll ? double.MaxValue : _sourceBytes * SizeTolerance);
        if (canCopyAll && _merged.Sum(source => source.Batch.Bytes.Length) <= _open.Bytes.Length)
        {
            _open.Dispose();
            foreach (var (ordinal, source) in _merged)
                Copy(ordinal, source);
        }
        else
        {
            _batches.Add(_open);
        }

        _merged.Clear();
        _open = null;
    }

    private void Copy(long ordinal, StoredBatch source) =>
        _batches.Add(RecordBatch.CopyOf(partition.Id, ordinal, source.Header, source.Bytes));
}

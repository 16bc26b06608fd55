using GitOpsKafka.Backup.Kafka.Codecs;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Format.Blocks;

/// <summary>
/// The verified records of a block, for use with <c>foreach</c>. Dispose it to return its buffer to the pool. Not
/// thread-safe.
/// </summary>
internal sealed class DecodedBlock(BlockEntry entry, byte[] pooledRecords) : IDisposable
{
    private byte[]? _records = pooledRecords;

    public BlockEntry Entry => entry;

    public Enumerator GetEnumerator()
    {
        ObjectDisposedException.ThrowIf(_records is null, this);
        return new Enumerator(new ArraySegment<byte>(_records, 0, entry.RawLength));
    }

    public void Dispose()
    {
        if (_records is not null)
            Buffers.Pool.Return(_records);
        _records = null;
    }

    internal ref struct Enumerator(ArraySegment<byte> items)
    {
        private readonly ArraySegment<byte> _items = items;
        private ByteReader _reader = new(items);
        private long _nextOffset;
        private long _timestamp;
        private RecordCursor? _cursor;
        private StoredBatch? _batch;

        public StoredRecord Current { get; private set; }

        /// <exception cref="InvalidDataException">The block is malformed.</exception>
        public bool MoveNext()
        {
            if (_batch is not null && MoveNextInBatch(_cursor!))
                return true;
            _batch = null;
            if (_reader.IsAtEnd)
                return false;

            var offset = _nextOffset + _reader.ReadUnsigned();
            _timestamp = unchecked(_timestamp + _reader.ReadSigned());
            var attributes = (ItemAttributes)_reader.ReadUnsigned();
            var body = _reader.ReadBytes(_reader.ReadLength());
            if (attributes.HasFlag(ItemAttributes.Batch))
            {
                OpenBatch(_items.Slice(_reader.Position - body.Length, body.Length), offset);
                return true;
            }

            Current = new StoredRecord(offset, _timestamp, attributes.HasFlag(ItemAttributes.LogAppendTime), body);
            _nextOffset = offset + 1;
            return true;
        }

        public readonly void Dispose() => _cursor?.Dispose();

        /// <summary>Moves to the first record of a batch.</summary>
        private void OpenBatch(ArraySegment<byte> bytes, long firstOffset)
        {
            _nextOffset = firstOffset + _reader.ReadUnsigned();
            _cursor ??= new RecordCursor(new BatchDecompressor());
            _cursor.Reset(bytes, aborted: [], firstOffset, _nextOffset);
            if (!MoveNextInBatch(_cursor))
                throw new InvalidDataException($"the record batch at offset {firstOffset} has no records");
        }

        private bool MoveNextInBatch(RecordCursor cursor)
        {
            if (!cursor.MoveNext())
                return cursor.Failure is null ? false : throw new InvalidDataException(cursor.Failure);
            _batch ??= new StoredBatch(cursor.Batch, cursor.BatchBytes, cursor.UncompressedLength, cursor.IsBatchWhole);
            Current = new StoredRecord(cursor.Offset, cursor.Timestamp, cursor.IsLogAppendTime, cursor.Body)
            {
                Batch = _batch,
            };
            return true;
        }
    }
}

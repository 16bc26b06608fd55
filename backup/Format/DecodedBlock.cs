namespace GitOpsKafka.Backup.Format;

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
        return new Enumerator(_records.AsSpan(0, entry.RawLength));
    }

    public void Dispose()
    {
        if (_records is not null)
            Buffers.Pool.Return(_records);
        _records = null;
    }

    internal ref struct Enumerator(ReadOnlySpan<byte> records)
    {
        private ByteReader _reader = new(records);
        private long _nextOffset;

        public StoredRecord Current { get; private set; }

        public bool MoveNext()
        {
            if (_reader.IsAtEnd)
                return false;
            var offset = _nextOffset + _reader.ReadUnsigned();
            var timestamp = unchecked(Current.Timestamp + _reader.ReadSigned());
            var isLogAppendTime = (_reader.ReadUnsigned() & 1) != 0;
            Current = new StoredRecord(offset, timestamp, isLogAppendTime, _reader.ReadBytes(_reader.ReadLength()));
            _nextOffset = offset + 1;
            return true;
        }
    }
}

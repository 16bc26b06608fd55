using System.Runtime.InteropServices;

namespace GitOpsKafka.Backup.Format;

/// <summary>Records with consecutive offsets. Immutable.</summary>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct OffsetRun(long FirstOffset, int Count);

/// <summary>
/// The offsets of the records in a block, as ascending runs. They stay encoded, because a transactional topic can have
/// one run for each record. Immutable.
/// </summary>
internal readonly struct OffsetRuns(long firstOffset, ReadOnlyMemory<byte> encoded)
{
    public ReadOnlyMemory<byte> Encoded => encoded;

    public Enumerator GetEnumerator() => new(firstOffset, encoded.Span);

    /// <summary>Returns the number of records whose offset is lower than <paramref name="offset"/>.</summary>
    public int CountBefore(long offset)
    {
        var count = 0;
        foreach (var run in this)
        {
            if (run.FirstOffset >= offset)
                break;
            count += (int)Math.Min(run.Count, offset - run.FirstOffset);
        }

        return count;
    }

    internal ref struct Enumerator(long firstOffset, ReadOnlySpan<byte> encoded)
    {
        private ByteReader _reader = new(encoded);

        public OffsetRun Current { get; private set; } = new(firstOffset, 0);

        public bool MoveNext()
        {
            if (_reader.IsAtEnd)
                return false;
            var first = Current.FirstOffset + Current.Count + _reader.ReadUnsigned();
            Current = new OffsetRun(first, _reader.ReadLength());
            return true;
        }
    }
}

using System.Buffers.Binary;

namespace GitOpsKafka.Queries.History.Index;

/// <summary>
/// Numbers the ids of changes or commits. It stores them as UTF-8 in large arrays, which takes less than half of the
/// memory of strings in a dictionary. Not thread-safe.
/// </summary>
internal sealed class IdTable : IEqualityComparer<int>
{
    private const int ChunkBytes = 128 * 1024;

    /// <summary>The facts of an event truncate an id to fewer characters.</summary>
    private const int MaxLength = 256;

    private readonly List<byte[]> _chunks = [];
    private readonly ChunkedList<(int Start, int Length)> _keys = new();
    private readonly HashSet<int> _numbers;
    private int _end;

    public IdTable()
    {
        _numbers = new HashSet<int>(this);
        _keys.Add(default);
        _keys.Add(default);
    }

    /// <summary>Returns the id with the number, or null for 0.</summary>
    public string? this[int number] => number == 0 ? null : Encoding.UTF8.GetString(KeyOf(number)[sizeof(int)..]);

    /// <summary>Returns the number of an id of a resource. New ids get consecutive numbers, starting at 1.</summary>
    public int Intern(int resource, string id)
    {
        if (_end + sizeof(int) + Encoding.UTF8.GetByteCount(id) > _chunks.Count * ChunkBytes)
        {
            _end = _chunks.Count * ChunkBytes;
            _chunks.Add(new byte[ChunkBytes]);
        }

        // The set can only compare numbers, so the id first gets the next number, and keeps it only if it is new.
        var key = _chunks[^1].AsSpan(_end % ChunkBytes);
        BinaryPrimitives.WriteInt32LittleEndian(key, resource);
        var next = _keys.Count - 1;
        _keys[next] = (_end, sizeof(int) + Encoding.UTF8.GetBytes(id, key[sizeof(int)..]));
        if (_numbers.TryGetValue(next, out var number))
            return number;
        _numbers.Add(next);
        _end += _keys[next].Length;
        _keys.Add(default);
        return next;
    }

    /// <summary>Evaluates the predicate once for each id. The result is indexed by number, and is false at 0.</summary>
    public bool[] Mask(Func<ReadOnlySpan<char>, bool> predicate)
    {
        var mask = new bool[_keys.Count - 1];
        Span<char> id = stackalloc char[MaxLength];
        for (var number = 1; number < mask.Length; number++)
            mask[number] = predicate(id[..Encoding.UTF8.GetChars(KeyOf(number)[sizeof(int)..], id)]);
        return mask;
    }

    public bool Equals(int x, int y) => KeyOf(x).SequenceEqual(KeyOf(y));

    public int GetHashCode(int obj)
    {
        var hash = new HashCode();
        hash.AddBytes(KeyOf(obj));
        return hash.ToHashCode();
    }

    private ReadOnlySpan<byte> KeyOf(int number)
    {
        var (start, length) = _keys[number];
        return _chunks[start / ChunkBytes].AsSpan(start % ChunkBytes, length);
    }
}

namespace GitOpsKafka.Queries.History.Index;

/// <summary>
/// An append-only list of structs. Unlike <see cref="List{T}"/>, it never copies its items, so growing does not triple
/// its memory for a moment. Not thread-safe.
/// </summary>
internal sealed class ChunkedList<T>
    where T : struct
{
    private const int ChunkBits = 12;
    private const int ChunkLength = 1 << ChunkBits;

    private readonly List<T[]> _chunks = [];

    public int Count { get; private set; }

    public ref T this[int index] => ref _chunks[index >> ChunkBits][index & (ChunkLength - 1)];

    /// <returns>The index of the item.</returns>
    public int Add(in T item)
    {
        if (Count == _chunks.Count * ChunkLength)
            _chunks.Add(new T[ChunkLength]);
        this[Count] = item;
        return Count++;
    }
}

namespace GitOpsKafka.Core.Observation;

/// <summary>The result of a search for the first committed record in a range of offsets. Immutable.</summary>
/// <param name="Offset">The range has only transaction markers and aborted records before this offset.</param>
/// <param name="IsFound">Whether the search ended at a record. Otherwise it can continue at the offset.</param>
public sealed record NextRecord(long Offset, bool IsFound)
{
    /// <summary>The offset up to which the search has read the range. It is 0 if the search counted nothing.</summary>
    public long CountedTo { get; init; }

    /// <summary>The committed records up to that offset. A compacted batch that the range cuts can add more.</summary>
    public long Count { get; init; }
}

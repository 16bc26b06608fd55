namespace GitOpsKafka.Core.Events;

/// <summary>
/// A run of consecutive links of one producer. The links between the first and the last are not kept in memory. Not
/// thread-safe.
/// </summary>
internal sealed class ChainSegment(ChainLink first)
{
    /// <summary>
    /// All events that claim to be the first link, in the order in which they were read. There can be several only if
    /// the segment consists of that one link.
    /// </summary>
    public List<ChainLink> Candidates { get; } = [first];

    public AuditLogPosition Last { get; private set; } = first.Position;

    /// <summary>The chain value of the last link.</summary>
    public string Chain { get; private set; } = first.Chain;

    public long FirstSequence => Candidates[0].Position.Sequence;

    public long Count => Last.Sequence - FirstSequence + 1;

    /// <summary>Moves the end of the segment.</summary>
    /// <param name="last">The link that follows this segment, or the last link of the segment that follows it.</param>
    public void ExtendTo(AuditLogPosition last, string chain) => (Last, Chain) = (last, chain);
}

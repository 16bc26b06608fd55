using Confluent.Kafka;

namespace GitOpsKafka.Clients.Kafka.Records;

/// <summary>One partition of a Fetch response.</summary>
/// <param name="IsDiverging">Whether the log no longer has the records that preceded the requested offset.</param>
/// <param name="Aborted">The aborted transactions that overlap the batches, sorted by first offset.</param>
/// <param name="Batches">Record batches in the reused response buffer. The last batch can be cut off.</param>
/// <param name="LogStartOffset">The first offset that retention has not deleted.</param>
internal sealed record FetchedPartition(
    ErrorCode Error,
    long LastStableOffset,
    bool IsDiverging,
    IReadOnlyList<(long FirstOffset, long ProducerId)> Aborted,
    ArraySegment<byte> Batches,
    long LogStartOffset
)
{
    /// <summary>Whether the leader named another replica to read from, and therefore did not read its log.</summary>
    public bool IsRedirected { get; init; }
}

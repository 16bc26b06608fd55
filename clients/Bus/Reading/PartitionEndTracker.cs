using Confluent.Kafka;

namespace GitOpsKafka.Clients.Bus.Reading;

/// <summary>
/// Decides when the read of one partition is complete, which is at the high watermark from the start of the read. An
/// end-of-partition signal from a broker is not sufficient, because the watermark of a new leader can lag behind that
/// of the previous leader. Not thread-safe. Source:
/// https://cwiki.apache.org/confluence/display/KAFKA/KIP-207%3A+Offsets+returned+by+ListOffsetsResponse+should+be+monotonically+increasing+even+during+a+partition+leader+change.
/// </summary>
/// <param name="endOffset">The offset after the last record to read.</param>
/// <param name="timeout">How long the partition may end too early before the missing records count as lost.</param>
internal sealed class PartitionEndTracker(long endOffset, TimeSpan timeout)
{
    /// <summary>A broker that throttles a consumer can be silent for longer than one request timeout.</summary>
    private const int TimeoutsUntilStalled = 12;

    /// <summary>The end of the partition that a broker last reported; null if a record has arrived since.</summary>
    private TopicPartitionOffset? _reportedEnd;

    private TimeSpan _idleTime;

    public bool IsReached { get; private set; }

    /// <param name="consumed">A record or an end-of-partition signal of this partition.</param>
    /// <returns>Whether it is a record before the end offset.</returns>
    public bool Accept(ConsumeResult<string, byte[]> consumed)
    {
        var offset = consumed.Offset.Value;
        IsReached |= (consumed.IsPartitionEOF ? offset : offset + 1) >= endOffset;
        (_reportedEnd, _idleTime) = (consumed.IsPartitionEOF ? consumed.TopicPartitionOffset : null, TimeSpan.Zero);
        return !consumed.IsPartitionEOF && offset < endOffset;
    }

    /// <summary>Records that nothing has arrived for the given time.</summary>
    /// <exception cref="KafkaException">The partition has stalled, or is shorter than at the start of the read.</exception>
    public void RecordIdle(TimeSpan elapsed)
    {
        _idleTime += elapsed;
        if (!IsReached && _idleTime > timeout * TimeoutsUntilStalled)
        {
            var reason =
                "the brokers stopped sending records; check that they run and that the topic was not recreated";
            throw new KafkaException(new Error(ErrorCode.Local_TimedOut, reason));
        }

        if (!IsReached && _reportedEnd is { } reportedEnd && _idleTime > timeout)
        {
            throw new KafkaException(
                new Error(
                    ErrorCode.OffsetNotAvailable,
                    $"partition {reportedEnd.Partition.Value} of {reportedEnd.Topic} ends at offset "
                        + $"{reportedEnd.Offset.Value}, but ended at offset {endOffset} when the read started; "
                        + "retry when its replicas are in sync"
                )
            );
        }
    }
}

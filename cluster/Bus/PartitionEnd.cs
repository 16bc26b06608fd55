using Confluent.Kafka;

namespace GitOpsKafka.Cluster.Bus;

/// <summary>
/// Where the reading of one partition ends: at what was its high watermark when the reading began. A broker's word that the partition has ended does not settle
/// that, for the watermark of a leader that has just taken over lags behind that of the one before it. Not thread-safe.
/// Source: https://cwiki.apache.org/confluence/display/KAFKA/KIP-207%3A+Offsets+returned+by+ListOffsetsResponse+should+be+monotonically+increasing+even+during+a+partition+leader+change.
/// </summary>
/// <param name="end">The offset after the last record that is wanted.</param>
/// <param name="patience">How long a partition may end too early before its records count as gone.</param>
internal sealed class PartitionEnd(long end, TimeSpan patience)
{
    /// <summary>Where a broker last said that the partition ends; null once a record has come after that.</summary>
    private TopicPartitionOffset? _told;

    private TimeSpan _waited;

    public bool IsReached { get; private set; }

    /// <param name="consumed">What a consumer gave of this partition.</param>
    /// <returns>Whether it is a record that is wanted.</returns>
    public bool Take(ConsumeResult<string, byte[]> consumed)
    {
        var offset = consumed.Offset.Value;
        IsReached |= (consumed.IsPartitionEOF ? offset : offset + 1) >= end;
        (_told, _waited) = (consumed.IsPartitionEOF ? consumed.TopicPartitionOffset : null, TimeSpan.Zero);
        return !consumed.IsPartitionEOF && offset < end;
    }

    /// <summary>Notes that nothing has come for so long.</summary>
    /// <exception cref="KafkaException">The partition stays shorter than it was.</exception>
    public void Waited(TimeSpan time)
    {
        _waited += time;
        if (!IsReached && _told is { } told && _waited > patience)
        {
            throw new KafkaException(new Error(
                ErrorCode.OffsetNotAvailable,
                $"partition {told.Partition.Value} of {told.Topic} ends at offset {told.Offset.Value}, but reached {end} when the reading began; read again once its replicas are in sync"));
        }
    }
}

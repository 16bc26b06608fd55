using System.Runtime.InteropServices;
using Confluent.Kafka;
using GitOpsKafka.Clients.Bus.Reading;

namespace GitOpsKafka.Clients.Bus;

/// <summary>The offsets of the records that one partition has.</summary>
/// <param name="End">The offset of the next record.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct PartitionRange(long Start, long End);

/// <summary>Queries the offsets and the id of the event topic through long-lived clients. Not thread-safe.</summary>
public sealed class EventTopicOffsets : IDisposable
{
    private readonly BusClientFactory _clients;
    private readonly IConsumer<string, byte[]> _consumer;
    private readonly TopicIdReader _topicId;
    private long _queries;

    internal EventTopicOffsets(BusClientFactory clients)
    {
        _clients = clients;
        _consumer = AuditLogReadThread.CreateConsumer(clients);
        _topicId = new TopicIdReader(clients.Options);
    }

    /// <summary>Returns the range of each partition; empty if the topic does not exist.</summary>
    /// <exception cref="KafkaException">Kafka is unreachable or denies the request.</exception>
    public Task<ImmutableDictionary<int, PartitionRange>> QueryAsync(CancellationToken cancellationToken) =>
        Task.Run(() => Query(cancellationToken), cancellationToken);

    /// <summary>Returns the id that Kafka generated when it created the topic.</summary>
    /// <returns>Either the id or the reason why it is unknown, which must not stop a caller that can read records.</returns>
    public Task<(string? Id, string? Problem)> ReadTopicIdAsync(CancellationToken cancellationToken) =>
        _topicId.ReadAsync(_clients.Credentials.ReadProperties(), cancellationToken);

    public void Dispose()
    {
        _consumer.Dispose();
        _topicId.Dispose();
    }

    private ImmutableDictionary<int, PartitionRange> Query(CancellationToken cancellationToken)
    {
        try
        {
            // Without a poll, the client would queue the error events of earlier queries forever.
            if (_queries++ > 0)
                _consumer.Consume(TimeSpan.Zero);
            return TransientErrors.Retry(QueryOnce, _clients.Options.RequestTimeout, cancellationToken);
        }
        catch (KafkaException failure)
            when (failure.Error.IsLocalError && _clients.FindRejection(_consumer) is { } rejection)
        {
            throw new KafkaException(rejection, failure);
        }
    }

    private ImmutableDictionary<int, PartitionRange> QueryOnce() =>
        AuditLogReadThread
            .GetPartitions(_consumer, _clients.Options)
            .ToImmutableDictionary(each => each.Partition.Value, RangeOf);

    private PartitionRange RangeOf(TopicPartition partition)
    {
        var offsets = _consumer.QueryWatermarkOffsets(partition, _clients.Options.RequestTimeout);
        return new PartitionRange(offsets.Low.Value, offsets.High.Value);
    }
}

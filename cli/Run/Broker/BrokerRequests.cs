using System.Net;
using Confluent.Kafka;

namespace GitOpsKafka.Cli.Run.Broker;

/// <summary>
/// Handles the requests of authenticated clients. The event topic is the only topic. A process has one worker, so a
/// consumer that joins a group is its only member. Thread-safe. Source:
/// https://kafka.apache.org/protocol#protocol_messages.
/// </summary>
internal sealed class BrokerRequests(IPEndPoint address, string eventTopic, BrokerPartition[] partitions)
{
    private const int NodeId = 1;
    private const int NoThrottle = 0;
    private const int NoTimestamp = -1;
    private const int MaxFetchBytes = 8 << 20;
    private const string MemberId = "worker";

    private readonly Lock _lock = new();
    private volatile TaskCompletionSource _appended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _producerId;
    private int _generation;

    /// <summary>Completes when the next records are stored.</summary>
    public Task NextAppend => _appended.Task;

    /// <exception cref="IOException">The request is malformed or not supported.</exception>
    public BrokerExchange Handle(byte[] request)
    {
        var exchange = new BrokerExchange(request);
        lock (_lock)
        {
            return exchange.Api switch
            {
                BrokerApi.Metadata => Describe(exchange),
                BrokerApi.InitProducerId => exchange.Int32(NoThrottle).NoError().Int64(++_producerId).Int16(0),
                BrokerApi.Produce => Produce(exchange),
                BrokerApi.Fetch => Fetch(exchange),
                BrokerApi.ListOffsets => ListOffsets(exchange),
                BrokerApi.FindCoordinator => WriteNode(exchange.NoError()),
                BrokerApi.JoinGroup => JoinGroup(exchange),
                BrokerApi.SyncGroup => SyncGroup(exchange),
                BrokerApi.Heartbeat or BrokerApi.LeaveGroup => exchange.NoError(),
                BrokerApi.OffsetCommit => CommitOffsets(exchange),
                BrokerApi.OffsetFetch => FetchOffsets(exchange),
                _ => throw new IOException($"{exchange.Api} is not supported"),
            };
        }
    }

    private BrokerExchange WriteNode(BrokerExchange exchange) =>
        exchange.Int32(NodeId).Text($"{address.Address}").Int32(address.Port);

    private BrokerExchange Describe(BrokerExchange exchange)
    {
        WriteNode(exchange.Int32(1)).Text(null).Int32(NodeId); // rack and controller
        var requested = exchange.ReadInt32(); // -1 for all topics
        var count = requested < 0 ? 1 : requested;
        exchange.Int32(count);
        for (; count > 0; count--)
        {
            var topic = requested < 0 ? eventTopic : exchange.ReadText();
            var size = topic == eventTopic ? partitions.Length : 0;
            exchange.Code(size > 0 ? ErrorCode.NoError : ErrorCode.UnknownTopicOrPart).Text(topic);
            exchange.Write([0]).Int32(size); // not internal
            // This broker is the leader, the only replica and the only in-sync replica.
            for (var index = 0; index < size; index++)
                exchange.NoError().Int32(index).Int32(NodeId).Int32(1).Int32(NodeId).Int32(1).Int32(NodeId);
        }

        return exchange;
    }

    private BrokerExchange Produce(BrokerExchange exchange)
    {
        exchange.ReadText(); // transactional id
        exchange.Read(2 + 4); // acks and timeout
        ForEachPartition(exchange, partition =>
            exchange.NoError().Int64(partition.Append(exchange.ReadBytes().ToArray())).Int64(NoTimestamp)
        );
        _appended.SetResult();
        _appended = new(TaskCreationOptions.RunContinuationsAsynchronously);
        return exchange.Int32(NoThrottle);
    }

    private BrokerExchange Fetch(BrokerExchange exchange)
    {
        exchange.ReadInt32(); // replica
        exchange.MaxWait = TimeSpan.FromMilliseconds(exchange.ReadInt32());
        exchange.ReadInt32(); // minimum bytes
        var (total, maxTotal) = (0, Math.Min(exchange.ReadInt32(), MaxFetchBytes));
        exchange.Read(1); // isolation level
        return ForEachPartition(exchange.Int32(NoThrottle), partition =>
        {
            var (offset, maxBytes) = (exchange.ReadInt64(), Math.Min(exchange.ReadInt32(), maxTotal - total));
            var isInRange = offset >= partition.Start && offset <= partition.End;
            var records = isInRange ? partition.Read(offset, maxBytes, mustProgress: total == 0) : [];
            total += records.Length;
            if (offset != partition.End)
                exchange.MaxWait = TimeSpan.Zero;
            exchange.Code(isInRange ? ErrorCode.NoError : ErrorCode.OffsetOutOfRange);
            // The high watermark, the last stable offset and the aborted transactions precede the records.
            exchange.Int64(partition.End).Int64(partition.End).Int32(0).Bytes(records);
        });
    }

    private BrokerExchange ListOffsets(BrokerExchange exchange)
    {
        exchange.ReadInt32(); // replica
        return ForEachPartition(exchange, partition =>
            exchange.NoError().Int64(NoTimestamp).Int64(partition.FindOffset(exchange.ReadInt64()))
        );
    }

    private BrokerExchange JoinGroup(BrokerExchange exchange)
    {
        exchange.ReadText(); // group
        exchange.Read(4 + 4); // session timeout and rebalance timeout
        exchange.ReadText(); // member
        exchange.ReadText(); // protocol type
        exchange.ReadInt32(); // the number of assignors, of which the first is selected
        exchange.NoError().Int32(++_generation).Text(exchange.ReadText());
        // The member is the leader, and receives its own subscription.
        return exchange.Text(MemberId).Text(MemberId).Int32(1).Text(MemberId).Bytes(exchange.ReadBytes());
    }

    private static BrokerExchange SyncGroup(BrokerExchange exchange)
    {
        ReadGroup(exchange);
        exchange.ReadInt32(); // the number of assignments
        exchange.ReadText(); // member
        return exchange.NoError().Bytes(exchange.ReadBytes());
    }

    private BrokerExchange CommitOffsets(BrokerExchange exchange)
    {
        var group = ReadGroup(exchange);
        exchange.ReadInt64(); // retention
        return ForEachPartition(exchange, partition =>
        {
            partition.Commit(group, exchange.ReadInt64());
            exchange.ReadText(); // metadata
            exchange.NoError();
        });
    }

    private BrokerExchange FetchOffsets(BrokerExchange exchange)
    {
        var group = exchange.ReadText();
        return ForEachPartition(exchange, partition =>
            exchange.Int64(partition.CommittedOffset(group)).Text(null).NoError()
        );
    }

    private static string ReadGroup(BrokerExchange exchange)
    {
        var group = exchange.ReadText();
        exchange.ReadInt32(); // generation
        exchange.ReadText(); // member
        return group;
    }

    private BrokerExchange ForEachPartition(BrokerExchange exchange, Action<BrokerPartition> handle)
    {
        exchange.ForEachPartition((topic, index) => handle(Find(topic, index)));
        return exchange;
    }

    private BrokerPartition Find(string topic, int index) =>
        topic == eventTopic && index >= 0 && index < partitions.Length
            ? partitions[index]
            : throw new IOException($"partition {index} of {topic} does not exist");
}

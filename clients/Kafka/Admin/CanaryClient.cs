using System.Buffers;
using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;
using GitOpsKafka.Clients.Kafka.Records;
using GitOpsKafka.Clients.Network;
using GitOpsKafka.Core.Canary;

namespace GitOpsKafka.Clients.Kafka.Admin;

/// <summary>
/// Sends the canary's requests with the protocol client, which needs no threads of its own. Thread-safe. See decision
/// 0050.
/// </summary>
/// <param name="refreshInterval">How long an endpoint is used before it is resolved again.</param>
internal sealed class CanaryClient(
    Func<CancellationToken, Task<KafkaEndpoint>> resolveEndpoint,
    TimeSpan refreshInterval,
    TimeProvider time,
    IPortForwarder? forwarder = null
) : ICanaryClient
{
    private const int ExpectedBatchBytes = 256;
    private const int MaxFetchBytes = 64 << 10;

    private static readonly BrokerRequest<LiveCluster> MetadataRequest = MetadataMessage.ForLeaders([CanaryTopic.Name]);

    private volatile CanaryConnections? _connections;
    private volatile bool _hasFailed;
    private long _resolvedAt;

    private CanaryConnections Connections =>
        _connections ?? throw new InvalidOperationException("The endpoint has not been resolved.");

    public async Task RefreshEndpointAsync(CancellationToken cancellationToken)
    {
        if (_connections is not null && !_hasFailed && time.GetElapsedTime(_resolvedAt) < refreshInterval)
            return;
        var endpoint = await resolveEndpoint(cancellationToken);
        _resolvedAt = time.GetTimestamp();
        _hasFailed = false;
        if (endpoint != _connections?.Endpoint)
            Interlocked.Exchange(ref _connections, new CanaryConnections(endpoint, time, forwarder))?.Dispose();
    }

    public async Task<CanaryMetadata> DescribeAsync(BrokerView? broker, CancellationToken cancellationToken)
    {
        var connections = Connections;
        broker ??= connections.NextBootstrapServer();
        var cluster = await SendAsync(connections.Metadata, broker, MetadataRequest, cancellationToken);
        var partitions = cluster.Topics.GetValueOrDefault(CanaryTopic.Name)?.Partitions ?? [];
        return new CanaryMetadata(cluster.Brokers, [.. partitions.Select(ToCanaryPartition)])
        {
            ClusterId = cluster.ClusterId,
        };
    }

    public async Task<long> ProduceAsync(CanaryPartition partition, string value, CancellationToken cancellationToken)
    {
        var id = new PartitionId(CanaryTopic.Name, partition.Number);
        var leader = LeaderOf(partition);
        using var batch = CreateBatch(id, value);
        var buffer = ProduceMessage.RentBuffer([batch]);
        try
        {
            var request = ProduceMessage.Create([batch], buffer);
            var response = await SendAsync(Connections.Records, leader, request, cancellationToken);
            var operation = $"write to {id} on broker {leader.Id}";
            if (!response.Partitions.TryGetValue(id, out var result))
                throw new ServerApiException(isRejection: false, $"{operation}: the response omits the partition");
            return result.Error.IsError ? throw KafkaErrors.ToException(operation, result.Error) : result.BaseOffset;
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    public async Task<CanaryFetch> FetchAsync(
        CanaryPartition partition,
        long offset,
        CancellationToken cancellationToken
    )
    {
        var id = new PartitionId(CanaryTopic.Name, partition.Number);
        var leader = LeaderOf(partition);
        var live = new LivePartition(partition.TopicId, id, leader, partition.LeaderEpoch, partition.Replicas.Length);
        var read = new PartitionRead(live, offset, long.MaxValue);
        var request = FetchMessage.ByIdOrName([read], MaxFetchBytes);
        var response = await SendAsync(Connections.Records, leader, request, cancellationToken);
        var operation = $"read {id} from broker {leader.Id}";
        if (response.Find(live) is not { } fetched)
            throw new ServerApiException(isRejection: false, $"{operation}: a quota throttles the client");
        if (fetched.Error != ErrorCode.NoError)
            throw KafkaErrors.ToException(operation, new Error(fetched.Error));
        return new CanaryFetch(fetched.LogStartOffset, ReadValues(operation, fetched, offset));
    }

    public void Dispose() => _connections?.Dispose();

    private async Task<T> SendAsync<T>(
        BrokerCalls calls,
        BrokerView broker,
        BrokerRequest<T> request,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await calls.RequestAsync(broker, request, cancellationToken);
        }
        catch (ServerApiException failure)
        {
            // The credentials, the CAs or the addresses may have changed.
            _hasFailed = true;
            if (IsLoginFailure(failure))
                throw new ServerApiException(isRejection: true, failure.Message, failure);
            throw;
        }
    }

    /// <summary>A revoked password or a missing token affects only the canary, so it is not an outage.</summary>
    private bool IsLoginFailure(ServerApiException failure) =>
        Connections.Endpoint.Connection.Sasl is not null
        && failure.ConnectionFailure is ConnectionFailure.AuthenticationFailed or ConnectionFailure.TokenRequestFailed;

    private RecordBatch CreateBatch(PartitionId partition, string value)
    {
        var batch = new RecordBatch(partition, firstOrdinal: 0, ExpectedBatchBytes, ExpectedBatchBytes);
        batch.TryAppend(
            new RecordContent
            {
                Timestamp = time.GetUtcNow().ToUnixTimeMilliseconds(),
                IsKeyNull = true,
                Value = Encoding.UTF8.GetBytes(value),
                Headers = [0], // the number of headers
            }
        );
        batch.Seal(ProducerIdentity.None);
        return batch;
    }

    private static ImmutableDictionary<long, string> ReadValues(string operation, FetchedPartition fetched, long offset)
    {
        using var cursor = new RecordCursor(decompressor: null);
        cursor.Reset(fetched.Batches, fetched.Aborted, offset, long.MaxValue);
        var values = ImmutableDictionary.CreateBuilder<long, string>();
        while (cursor.MoveNext())
            values[cursor.Offset] = Encoding.UTF8.GetString(cursor.Value);
        if (values.Count == 0 && cursor.Failure is { } failure)
            throw new ServerApiException(isRejection: true, $"{operation}: {failure}");
        return values.ToImmutable();
    }

    private static BrokerView LeaderOf(CanaryPartition partition) =>
        partition.Leader
        ?? throw new ServerApiException(isRejection: false, $"{CanaryTopic.Name}-{partition.Number} has no leader");

    private static CanaryPartition ToCanaryPartition(LivePartition partition) =>
        new(
            partition.TopicId,
            partition.Id.Number,
            partition.Leader,
            partition.LeaderEpoch,
            [.. partition.ReplicaIds],
            [.. partition.InSyncReplicaIds]
        );
}

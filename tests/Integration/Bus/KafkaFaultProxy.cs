using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Confluent.Kafka;

namespace GitOpsKafka.Tests.Integration.Bus;

/// <summary>
/// A loopback proxy in front of a real broker that fails chosen requests for a topic and forwards all other
/// traffic unchanged. The broker must advertise the proxy's address. Thread-safe.
/// </summary>
/// <remarks>
/// The proxy redirects the request to a partition that does not exist, so the broker stores nothing. It then writes the
/// original partition and the chosen error code into the response. In Produce versions 9 to 12 and ListOffsets from
/// version 6, the partition index follows the topic name and a one-byte array length, in request and response.
/// </remarks>
internal sealed class KafkaFaultProxy : IAsyncDisposable
{
    private const short ProduceApiKey = 0;
    private const short ListOffsetsApiKey = 2;
    private const int MissingPartition = 9999;

    private readonly ConcurrentDictionary<string, RequestFault> _faults = new(StringComparer.Ordinal);
    private readonly CancellationTokenSource _stop = new();
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private Task _accepting = Task.CompletedTask;

    public string Address => _port.Address;

    public void Start(string broker) => _accepting = AcceptAsync(IPEndPoint.Parse(broker));

    /// <summary>
    /// Fails the next Produce request for the topic with the error. The proxy withholds the response until the test
    /// releases it.
    /// </summary>
    public RequestFault FailFirstProduce(string topic, ErrorCode error) =>
        _faults[topic] = new RequestFault(ProduceApiKey, topic, error, count: 1);

    /// <summary>Fails the next ListOffsets requests for the topic with the error.</summary>
    public RequestFault FailListOffsets(string topic, ErrorCode error, int count)
    {
        var fault = new RequestFault(ListOffsetsApiKey, topic, error, count);
        fault.Released.SetResult();
        return _faults[topic] = fault;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _accepting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
        _port.Dispose();
    }

    private async Task AcceptAsync(IPEndPoint broker)
    {
        using var listener = new TcpListener(IPAddress.Loopback, _port.Number);
        listener.Start();
        while (true)
            _ = ForwardAsync(await listener.AcceptTcpClientAsync(_stop.Token), broker);
    }

    private async Task ForwardAsync(TcpClient client, IPEndPoint broker)
    {
        using (client)
        {
            using var server = new TcpClient { NoDelay = true };
            client.NoDelay = true;
            await server.ConnectAsync(broker, _stop.Token);
            var failed = new ConcurrentDictionary<int, FailedRequest>();
            await Task.WhenAny(
                ForwardRequestsAsync(client.GetStream(), server.GetStream(), failed),
                ForwardResponsesAsync(server.GetStream(), client.GetStream(), failed)
            );
        }
    }

    private async Task ForwardRequestsAsync(Stream from, Stream to, ConcurrentDictionary<int, FailedRequest> failed)
    {
        while (true)
        {
            // Length (4 bytes), API key (2), API version (2), correlation id (4).
            var frame = await ReadFrameAsync(from);
            var apiKey = BinaryPrimitives.ReadInt16BigEndian(frame.AsSpan(4));
            var fault = _faults.Values.FirstOrDefault(candidate =>
                candidate.ApiKey == apiKey && PartitionIndexAt(frame, candidate) > 0
            );
            if (fault is not null && fault.TryIntercept())
            {
                var offset = PartitionIndexAt(frame, fault);
                var partition = BinaryPrimitives.ReadInt32BigEndian(frame.AsSpan(offset));
                failed[BinaryPrimitives.ReadInt32BigEndian(frame.AsSpan(8))] = new FailedRequest(fault, partition);
                BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(offset), MissingPartition);
            }

            await to.WriteAsync(frame, _stop.Token);
        }
    }

    private async Task ForwardResponsesAsync(Stream from, Stream to, ConcurrentDictionary<int, FailedRequest> failed)
    {
        while (true)
        {
            // Length (4 bytes), correlation id (4).
            var frame = await ReadFrameAsync(from);
            if (failed.TryRemove(BinaryPrimitives.ReadInt32BigEndian(frame.AsSpan(4)), out var request))
            {
                var offset = PartitionIndexAt(frame, request.Fault);
                BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(offset), request.Partition);
                BinaryPrimitives.WriteInt16BigEndian(frame.AsSpan(offset + sizeof(int)), (short)request.Fault.Error);
                await request.Fault.Released.Task.WaitAsync(_stop.Token);
            }

            await to.WriteAsync(frame, _stop.Token);
        }
    }

    private async Task<byte[]> ReadFrameAsync(Stream stream)
    {
        var frame = new byte[sizeof(int)];
        await stream.ReadExactlyAsync(frame, _stop.Token);
        Array.Resize(ref frame, sizeof(int) + BinaryPrimitives.ReadInt32BigEndian(frame));
        await stream.ReadExactlyAsync(frame.AsMemory(sizeof(int)), _stop.Token);
        return frame;
    }

    /// <summary>Returns the position of the partition index, or -1 if the frame does not name the topic.</summary>
    private static int PartitionIndexAt(byte[] frame, RequestFault fault)
    {
        var name = Encoding.UTF8.GetBytes(fault.Topic);
        var offset = frame.AsSpan().IndexOf(name);
        return offset < 0 ? -1 : offset + name.Length + 1;
    }

    private sealed record FailedRequest(RequestFault Fault, int Partition);
}

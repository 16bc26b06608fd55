using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using GitOpsKafka.Tests.Integration.ExternalClusters;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Replaces bytes in the requests to a broker, and reverses that in the responses. Thread-safe.</summary>
internal sealed class RewritingProxy : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stop = new();
    private readonly IPEndPoint _broker;
    private readonly List<(byte[] Client, byte[] Broker)> _replacements;
    private readonly List<Task> _connections = [];
    private readonly OfferedVersions? _versions;
    private readonly Task _accepting;

    /// <param name="isAdvertised">Whether the proxy also takes the place of the broker's advertised address.</param>
    private RewritingProxy(
        string broker,
        bool isAdvertised,
        List<(byte[] Client, byte[] Broker)> replacements,
        OfferedVersions? versions = null
    )
    {
        _versions = versions;
        _broker = IPEndPoint.Parse(broker);
        _listener.Start();
        _replacements = replacements;
        if (isAdvertised)
            _replacements.Add((Encode((IPEndPoint)_listener.LocalEndpoint), Encode(_broker)));
        _accepting = AcceptAsync();
    }

    public string Address => $"{_listener.LocalEndpoint}";

    /// <summary>
    /// Makes a Kafka 3.9 broker treat timestamp keys as Kafka 3.1 to 3.5 do, whose <c>LogConfig</c> has only
    /// <c>message.timestamp.difference.max.ms</c>. It misspells the newer keys, so that the broker itself rejects them.
    /// </summary>
    public static RewritingProxy WithLegacyTimestamps(string broker) =>
        new(
            broker,
            isAdvertised: true,
            [
                ("timestamp.before"u8.ToArray(), "timestamp.BEFORE"u8.ToArray()),
                ("timestamp.after"u8.ToArray(), "timestamp.AFTER"u8.ToArray()),
            ]
        );

    /// <summary>Acts as a second broker whose metadata still has the earlier ID of a recreated topic.</summary>
    public static RewritingProxy WithStaleTopicId(string broker, Guid earlier, Guid current) =>
        new(
            broker,
            isAdvertised: false,
            [(earlier.ToByteArray(bigEndian: true), current.ToByteArray(bigEndian: true))]
        );

    /// <summary>
    /// Makes a broker report its internal topics as unknown, as hosted services do. Only an ACL also removes them from
    /// the list of all topics.
    /// </summary>
    public static RewritingProxy WithHiddenTopics(string broker, OfferedVersions? versions = null) =>
        new(
            broker,
            isAdvertised: true,
            [
                ("__consumer_offsets"u8.ToArray(), "__consumer_OFFSETS"u8.ToArray()),
                ("__transaction_state"u8.ToArray(), "__transaction_STATE"u8.ToArray()),
                ("__share_group_state"u8.ToArray(), "__share_group_STATE"u8.ToArray()),
            ],
            versions
        );

    /// <summary>Makes a broker offer only the API versions of an older server.</summary>
    public static RewritingProxy WithVersions(string broker, OfferedVersions versions) =>
        new(broker, isAdvertised: true, [], versions);

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _accepting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.WhenAll(_connections).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _listener.Dispose();
        _stop.Dispose();
    }

    /// <summary>Returns an address as it appears in a Metadata response.</summary>
    private static byte[] Encode(IPEndPoint address) =>
        [
            .. Encoding.ASCII.GetBytes($"{address.Address}"),
            0,
            0,
            (byte)(address.Port / 256),
            (byte)(address.Port % 256),
        ];

    private async Task AcceptAsync()
    {
        while (true)
            _connections.Add(ForwardAsync(await _listener.AcceptTcpClientAsync(_stop.Token)));
    }

    private async Task ForwardAsync(TcpClient accepted)
    {
        using var client = accepted;
        using var server = new TcpClient();
        await server.ConnectAsync(_broker, _stop.Token);
        var pending = new ConcurrentQueue<byte[]>();
        var reversed = _replacements.ConvertAll(pair => (pair.Broker, pair.Client));
        await Task.WhenAny(CopyAsync(client.GetStream(), server.GetStream(), _replacements, request =>
            {
                _versions?.Check(request);
                pending.Enqueue(request);
                return request;
            }), CopyAsync(server.GetStream(), client.GetStream(), reversed, response => pending.TryDequeue(out var request) && _versions is not null ? _versions.Limit(request, response) : response));
    }

    private async Task CopyAsync(
        NetworkStream from,
        NetworkStream to,
        List<(byte[], byte[])> replacements,
        Func<byte[], byte[]> convert
    )
    {
        while (true)
        {
            var frame = new byte[sizeof(int)];
            await from.ReadExactlyAsync(frame, _stop.Token);
            Array.Resize(ref frame, sizeof(int) + BinaryPrimitives.ReadInt32BigEndian(frame));
            await from.ReadExactlyAsync(frame.AsMemory(sizeof(int)), _stop.Token);
            foreach (var (original, replacement) in replacements)
            {
                while (frame.AsSpan().IndexOf(original) is >= 0 and var index)
                    replacement.CopyTo(frame, index);
            }

            await to.WriteAsync(convert(frame), _stop.Token);
        }
    }
}

using System.Buffers.Binary;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Clients.Kafka.ZooKeeper;

/// <summary>
/// A short session with one ZooKeeper server, without watches or ephemeral nodes. ZooKeeper frames its messages as
/// Kafka does, so the session uses the same connection class. Failures throw <see cref="IOException"/>. Not
/// thread-safe. Source: zookeeper.jute and ZooDefs.OpCode in Apache ZooKeeper 3.8.
/// </summary>
internal sealed class ZooKeeperSession(BrokerConnection connection) : IDisposable
{
    private const int SessionTimeoutMs = 10_000;
    private const int NoNode = -101;

    /// <summary>A response starts with the ID of its request, a transaction ID and an error code.</summary>
    private const int HeaderLength = 16;

    private int _requests;

    private enum Operation
    {
        Delete = 2,
        GetData = 4,
        SetData = 5,
        GetChildren = 8,
        Sync = 9,
        Close = -11,
    }

    public static async Task<ZooKeeperSession> OpenAsync(
        BrokerView server,
        IPortForwarder? forwarder,
        CancellationToken cancellationToken
    )
    {
        var connection = await BrokerConnection.OpenAsync(server.Host, server.Port, forwarder, cancellationToken);
        try
        {
            // The fields are the protocol version, the last transaction, the timeout, the session and its password.
            byte[] request =
            [
                .. Int32(0),
                .. new byte[8],
                .. Int32(SessionTimeoutMs),
                .. new byte[8],
                .. WithLength(new byte[16]),
            ];
            await connection.ExchangeAsync(WithLength(request), cancellationToken);
            return new ZooKeeperSession(connection);
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>Makes the server catch up with the leader, because a follower serves reads from its own copy.</summary>
    public Task SyncAsync(string path, CancellationToken cancellationToken) =>
        SendAsync(Operation.Sync, Text(path), cancellationToken);

    /// <returns>Null if the node does not exist.</returns>
    public async Task<string?> ReadAsync(string path, CancellationToken cancellationToken) =>
        (await ReadVersionedAsync(path, cancellationToken))?.Text;

    /// <returns>Null if the node does not exist.</returns>
    public async Task<(string Text, int Version)?> ReadVersionedAsync(string path, CancellationToken cancellationToken)
    {
        if (await SendAsync(Operation.GetData, [.. Text(path), 0], cancellationToken) is not { } body)
            return null;
        var offset = 0;
        var text = ReadText(body, ref offset);
        // Two transaction IDs and two timestamps precede the version.
        offset += 4 * sizeof(long);
        return (text, ReadInt32(body, ref offset));
    }

    /// <summary>Replaces the data of a node. The request fails unless the node still has the version.</summary>
    public async Task WriteAsync(string path, string text, int version, CancellationToken cancellationToken)
    {
        byte[] request = [.. Text(path), .. Text(text), .. Int32(version)];
        if (await SendAsync(Operation.SetData, request, cancellationToken) is null)
            throw new IOException($"the node {path} does not exist");
    }

    /// <returns>Empty if the node does not exist.</returns>
    public async Task<List<string>> ListAsync(string path, CancellationToken cancellationToken)
    {
        var names = new List<string>();
        if (await SendAsync(Operation.GetChildren, [.. Text(path), 0], cancellationToken) is not { } body)
            return names;
        var offset = 0;
        for (var count = ReadInt32(body, ref offset); count > 0; count--)
            names.Add(ReadText(body, ref offset));
        return names;
    }

    /// <summary>Deletes any version of a node, if the node exists.</summary>
    public Task DeleteAsync(string path, CancellationToken cancellationToken) =>
        SendAsync(Operation.Delete, [.. Text(path), .. Int32(-1)], cancellationToken);

    public Task CloseAsync(CancellationToken cancellationToken) => SendAsync(Operation.Close, [], cancellationToken);

    public void Dispose() => connection.Dispose();

    /// <returns>The response after its header, or null if the node does not exist.</returns>
    private async Task<byte[]?> SendAsync(Operation operation, byte[] body, CancellationToken cancellationToken)
    {
        byte[] request = [.. Int32(++_requests), .. Int32((int)operation), .. body];
        var response = await connection.ExchangeAsync(WithLength(request), cancellationToken);
        var offset = HeaderLength - sizeof(int);
        return ReadInt32(response, ref offset) switch
        {
            0 => response[offset..],
            NoNode => null,
            var code => throw new IOException($"ZooKeeper rejected the request {operation} with error {code}"),
        };
    }

    private static byte[] Int32(int value)
    {
        var bytes = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(bytes, value);
        return bytes;
    }

    private static byte[] WithLength(byte[] bytes) => [.. Int32(bytes.Length), .. bytes];

    private static byte[] Text(string text) => WithLength(Encoding.UTF8.GetBytes(text));

    private static int ReadInt32(byte[] bytes, ref int offset) =>
        BinaryPrimitives.ReadInt32BigEndian(Take(bytes, ref offset, sizeof(int)));

    /// <summary>A node without data has the length -1.</summary>
    private static string ReadText(byte[] bytes, ref int offset)
    {
        var length = Math.Max(ReadInt32(bytes, ref offset), 0);
        return Encoding.UTF8.GetString(Take(bytes, ref offset, length));
    }

    private static ReadOnlySpan<byte> Take(byte[] bytes, ref int offset, int length)
    {
        if (length > bytes.Length - offset)
            throw new IOException("the response of ZooKeeper is malformed");
        offset += length;
        return bytes.AsSpan(offset - length, length);
    }
}

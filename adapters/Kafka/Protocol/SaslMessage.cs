using System.Buffers.Binary;
using System.Security.Authentication;
using System.Text;
using Confluent.Kafka;

namespace GitOpsKafka.Adapters.Kafka.Protocol;

/// <summary>
/// SaslHandshake, version 1 (Kafka 1.0 and later), and SaslAuthenticate, version 2 (Kafka 2.5 and later). Pure. Source:
/// KIP-152 and https://kafka.apache.org/protocol#sasl_handshake.
/// </summary>
internal static class SaslMessage
{
    private const short HandshakeKey = 17;
    private const short AuthenticateKey = 36;

    /// <summary>
    /// Serializes the handshake, which is the only request of this client that has no flexible version.
    /// </summary>
    public static byte[] Handshake(string mechanism)
    {
        var clientId = "gitopskafka"u8;
        var request = new byte[4 + 10 + clientId.Length + 2 + mechanism.Length];
        BinaryPrimitives.WriteInt32BigEndian(request, request.Length - 4);
        BinaryPrimitives.WriteInt16BigEndian(request.AsSpan(4), HandshakeKey);
        BinaryPrimitives.WriteInt16BigEndian(request.AsSpan(6), 1); // version; the correlation id after it is 0
        BinaryPrimitives.WriteInt16BigEndian(request.AsSpan(12), (short)clientId.Length);
        clientId.CopyTo(request.AsSpan(14));
        BinaryPrimitives.WriteInt16BigEndian(request.AsSpan(14 + clientId.Length), (short)mechanism.Length);
        Encoding.ASCII.GetBytes(mechanism, request.AsSpan(16 + clientId.Length));
        return request;
    }

    /// <summary>Parses the handshake response.</summary>
    /// <exception cref="AuthenticationException">The broker does not accept the mechanism.</exception>
    /// <exception cref="IOException">The response is malformed.</exception>
    public static void ReadHandshake(string mechanism, ReadOnlySpan<byte> bytes)
    {
        var (error, mechanisms) = ParseHandshake(bytes);
        if (error == ErrorCode.IllegalSaslState)
            throw Rejection(
                error,
                "the listener does not use SASL; remove the authentication, or use another listener"
            );
        if (error != ErrorCode.NoError)
            throw Rejection(
                error,
                mechanisms is [] ? mechanism : $"{mechanism}; use {string.Join(" or ", mechanisms)}"
            );
    }

    /// <summary>Returns the error code of the handshake response, and the mechanisms of the listener.</summary>
    /// <exception cref="IOException">The response is malformed.</exception>
    public static (ErrorCode Error, List<string> Mechanisms) ParseHandshake(ReadOnlySpan<byte> bytes)
    {
        var response = FlexibleResponse.WithoutHeader(bytes);
        response.ReadInt32(); // correlation id
        var error = (ErrorCode)response.ReadInt16();
        var mechanisms = new List<string>();
        for (var count = response.ReadInt32(); count > 0; count--)
            mechanisms.Add(response.ReadNonCompactString());
        mechanisms.Sort(StringComparer.Ordinal);
        return (error, mechanisms);
    }

    public static byte[] Authenticate(ReadOnlySpan<byte> authBytes) =>
        new FlexibleRequest(AuthenticateKey, 2).Bytes(authBytes).NoTags().ToArray();

    /// <summary>Parses an authentication response.</summary>
    /// <returns>The broker's SASL message, and the lifetime of the session if it expires (KIP-368).</returns>
    /// <exception cref="AuthenticationException">The broker rejected the credentials.</exception>
    /// <exception cref="IOException">The response is malformed.</exception>
    public static (byte[] Message, TimeSpan? SessionLifetime) ReadAuthenticate(ReadOnlySpan<byte> bytes)
    {
        var response = new FlexibleResponse(bytes);
        var (error, message) = ((ErrorCode)response.ReadInt16(), response.ReadString());
        if (error != ErrorCode.NoError)
            throw Rejection(error, message);
        var (authBytes, lifetimeMs) = (response.ReadBytes(), response.ReadInt64());
        return (authBytes, lifetimeMs > 0 ? TimeSpan.FromMilliseconds(Math.Min(lifetimeMs, int.MaxValue)) : null);
    }

    private static AuthenticationException Rejection(ErrorCode error, string? reason) =>
        new($"{error}: {reason}", new KafkaException(error));
}

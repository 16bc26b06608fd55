using System.Security.Authentication;
using Confluent.Kafka;

namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>
/// SaslHandshake, version 1 (Kafka 1.0 and later), and SaslAuthenticate, version 2 (Kafka 2.5 and later). Pure. Source:
/// KIP-152 and https://kafka.apache.org/protocol#sasl_handshake.
/// </summary>
internal static class SaslMessage
{
    public static byte[] Handshake(string mechanism) =>
        new RequestWriter(ApiKey.SaslHandshake, 1).Text(mechanism).ToArray();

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
        var response = new ResponseReader(bytes, isFlexible: false);
        var error = (ErrorCode)response.ReadInt16();
        var mechanisms = response.ReadStringArray();
        mechanisms.Sort(StringComparer.Ordinal);
        return (error, mechanisms);
    }

    public static byte[] Authenticate(ReadOnlySpan<byte> authBytes) =>
        new RequestWriter(ApiKey.SaslAuthenticate, 2).Bytes(authBytes).NoTags().ToArray();

    /// <summary>Parses an authentication response.</summary>
    /// <returns>The broker's SASL message, and the lifetime of the session if it expires (KIP-368).</returns>
    /// <exception cref="AuthenticationException">The broker rejected the credentials.</exception>
    /// <exception cref="IOException">The response is malformed.</exception>
    public static (byte[] Message, TimeSpan? SessionLifetime) ReadAuthenticate(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        var (error, message) = ((ErrorCode)response.ReadInt16(), response.ReadString());
        if (error != ErrorCode.NoError)
            throw Rejection(error, message);
        var (authBytes, lifetimeMs) = (response.ReadBytes().ToArray(), response.ReadInt64());
        return (authBytes, lifetimeMs > 0 ? TimeSpan.FromMilliseconds(Math.Min(lifetimeMs, int.MaxValue)) : null);
    }

    private static AuthenticationException Rejection(ErrorCode error, string? reason) =>
        new($"{error}: {reason}", new KafkaException(error));
}

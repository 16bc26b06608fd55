using System.Security.Authentication;
using System.Security.Cryptography;

namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>Authenticates a new broker connection with SASL, before any other request. Thread-safe.</summary>
internal static class SaslAuthentication
{
    /// <summary>Separates the parts of an OAUTHBEARER message (RFC 7628, section 3.1).</summary>
    private const string Separator = "\u0001";

    /// <summary>Performs the handshake and the authentication exchange.</summary>
    /// <param name="token">Null unless the mechanism is OAUTHBEARER.</param>
    /// <returns>The lifetime of the session, or null if it does not expire.</returns>
    /// <exception cref="AuthenticationException">
    /// The broker rejected the mechanism or the credentials, or failed to prove its own identity.
    /// </exception>
    /// <exception cref="IOException">The connection broke, or a response is malformed.</exception>
    public static async Task<TimeSpan?> AuthenticateAsync(
        BrokerConnection connection,
        SaslSettings sasl,
        SensitiveText? token,
        CancellationToken cancellationToken
    )
    {
        SaslMessage.ReadHandshake(
            sasl.Mechanism,
            await connection.ExchangeAsync(SaslMessage.Handshake(sasl.Mechanism), cancellationToken)
        );
        if (sasl is not SaslSettings.UserPassword login)
        {
            var extensions = (sasl as SaslSettings.OAuth)?.Extensions ?? SaslExtensions.None;
            return await SendTokenAsync(connection, token!, extensions, cancellationToken);
        }

        if (login.Mechanism != SaslSettings.Plain)
            return await AuthenticateScramAsync(connection, login, cancellationToken);
        var response = await ExchangeAsync(connection, $"\0{login.User}\0{login.Password.Reveal()}", cancellationToken);
        return response.SessionLifetime;
    }

    private static async Task<TimeSpan?> AuthenticateScramAsync(
        BrokerConnection connection,
        SaslSettings.UserPassword login,
        CancellationToken cancellationToken
    )
    {
        var scram = new ScramClient(
            login.Mechanism == SaslSettings.ScramSha256 ? HashAlgorithmName.SHA256 : HashAlgorithmName.SHA512,
            login.User,
            login.Password.Reveal(),
            Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16))
        );
        var challenge = await ExchangeAsync(connection, scram.ClientFirstMessage, cancellationToken);
        var final = await ExchangeAsync(connection, scram.CreateClientFinalMessage(challenge.Text), cancellationToken);
        scram.Verify(final.Text);
        return final.SessionLifetime;
    }

    private static async Task<TimeSpan?> SendTokenAsync(
        BrokerConnection connection,
        SensitiveText token,
        SaslExtensions extensions,
        CancellationToken cancellationToken
    )
    {
        var pairs = string.Concat(extensions.Values.Select(pair => $"{pair.Key}={pair.Value}{Separator}"));
        var message = $"n,,{Separator}auth=Bearer {token.Reveal()}{Separator}{pairs}{Separator}";
        var response = await ExchangeAsync(connection, message, cancellationToken);
        if (response.Text.Length == 0)
            return response.SessionLifetime;

        // A challenge reports a failure. The broker sends its error code after the client has acknowledged it.
        await ExchangeAsync(connection, Separator, cancellationToken);
        throw new AuthenticationException("the broker rejected the token");
    }

    private static async Task<(string Text, TimeSpan? SessionLifetime)> ExchangeAsync(
        BrokerConnection connection,
        string message,
        CancellationToken cancellationToken
    )
    {
        var request = SaslMessage.Authenticate(Encoding.UTF8.GetBytes(message));
        var (bytes, lifetime) = SaslMessage.ReadAuthenticate(
            await connection.ExchangeAsync(request, cancellationToken)
        );
        return (Encoding.UTF8.GetString(bytes), lifetime);
    }
}

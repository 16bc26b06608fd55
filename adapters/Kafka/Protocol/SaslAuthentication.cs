using System.Security.Authentication;
using System.Security.Cryptography;
using System.Text;

namespace GitOpsKafka.Adapters.Kafka.Protocol;

/// <summary>Authenticates a new broker connection with SASL, before any other request. Thread-safe.</summary>
internal static class SaslAuthentication
{
    /// <summary>Performs the handshake and the authentication exchange.</summary>
    /// <exception cref="AuthenticationException">
    /// The broker rejected the credentials or failed to prove its own identity.
    /// </exception>
    /// <exception cref="IOException">The listener does not use SASL.</exception>
    public static async Task AuthenticateAsync(
        BrokerConnection connection,
        SaslCredentials credentials,
        CancellationToken cancellationToken
    )
    {
        SaslMessage.ReadHandshake(
            credentials.MechanismName,
            await connection.ExchangeAsync(SaslMessage.Handshake(credentials.MechanismName), cancellationToken)
        );
        if (credentials.Mechanism == SaslMechanism.Plain)
            await ExchangeAsync(connection, $"\0{credentials.User}\0{credentials.RevealPassword()}", cancellationToken);
        else
            await AuthenticateScramAsync(connection, credentials, cancellationToken);
    }

    private static async Task AuthenticateScramAsync(
        BrokerConnection connection,
        SaslCredentials credentials,
        CancellationToken cancellationToken
    )
    {
        var hash =
            credentials.Mechanism == SaslMechanism.ScramSha256 ? HashAlgorithmName.SHA256 : HashAlgorithmName.SHA512;
        var scram = new ScramClient(
            hash,
            credentials.User,
            credentials.RevealPassword(),
            Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16))
        );
        var challenge = await ExchangeAsync(connection, scram.ClientFirstMessage, cancellationToken);
        scram.Verify(await ExchangeAsync(connection, scram.CreateClientFinalMessage(challenge), cancellationToken));
    }

    private static async Task<string> ExchangeAsync(
        BrokerConnection connection,
        string message,
        CancellationToken cancellationToken
    ) =>
        Encoding.UTF8.GetString(
            SaslMessage.ReadAuthenticate(
                await connection.ExchangeAsync(
                    SaslMessage.Authenticate(Encoding.UTF8.GetBytes(message)),
                    cancellationToken
                )
            )
        );
}

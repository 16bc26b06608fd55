using System.Security.Authentication;
using System.Security.Cryptography;

namespace GitOpsKafka.Clients.Kafka.Protocol;

/// <summary>
/// The client side of one SCRAM exchange, in which both sides prove that they know a password without sending it. Like
/// Kafka, it does not apply SASLprep. It performs no I/O. Not thread-safe. Source: RFC 5802 and RFC 7677.
/// </summary>
/// <param name="hash">SHA-256 or SHA-512.</param>
/// <param name="nonce">A printable string without commas that has never been used before.</param>
internal sealed class ScramClient(HashAlgorithmName hash, string user, string password, string nonce)
{
    /// <summary>
    /// The bounds are Kafka's own. Fewer iterations would make the proof too easy to brute-force, and a real broker
    /// never requests more than the maximum.
    /// </summary>
    private const int MinIterations = 4096;
    private const int MaxIterations = 16384;

    private byte[] _serverSignature = [];

    public string ClientFirstMessage => $"n,,{ClientFirstMessageBare}";

    private string ClientFirstMessageBare =>
        $"n={user.Replace("=", "=3D", StringComparison.Ordinal).Replace(",", "=2C", StringComparison.Ordinal)},r={nonce}";

    /// <summary>Computes the client-final message, which contains the proof.</summary>
    /// <param name="challenge">The broker's response to <see cref="ClientFirstMessage"/>.</param>
    /// <exception cref="IOException">The challenge is malformed.</exception>
    /// <exception cref="AuthenticationException">
    /// The nonce does not match, or the iteration count is out of bounds.
    /// </exception>
    public string CreateClientFinalMessage(string challenge)
    {
        var (combinedNonce, salt, iterations) = ParseChallenge(challenge);
        var finalWithoutProof = $"c=biws,r={combinedNonce}"; // "biws" is "n,," in base64
        var authMessage = Encoding.UTF8.GetBytes($"{ClientFirstMessageBare},{challenge},{finalWithoutProof}");
        var saltedPassword = Rfc2898DeriveBytes.Pbkdf2(
            Encoding.UTF8.GetBytes(password),
            salt,
            iterations,
            hash,
            CryptographicOperations.HashData(hash, []).Length
        );
        var clientKey = Sign(saltedPassword, "Client Key"u8);
        var signature = Sign(CryptographicOperations.HashData(hash, clientKey), authMessage);
        _serverSignature = Sign(Sign(saltedPassword, "Server Key"u8), authMessage);
        return $"{finalWithoutProof},p={Convert.ToBase64String([.. clientKey.Zip(signature, (keyByte, signatureByte) => (byte)(keyByte ^ signatureByte))])}";
    }

    /// <summary>Verifies that the broker also knows the password.</summary>
    /// <param name="serverFinalMessage">
    /// The broker's response to the message from <see cref="CreateClientFinalMessage"/>.
    /// </param>
    /// <exception cref="IOException">The message is malformed.</exception>
    /// <exception cref="AuthenticationException">The broker's signature is invalid.</exception>
    public void Verify(string serverFinalMessage)
    {
        if (
            _serverSignature.Length == 0
            || !CryptographicOperations.FixedTimeEquals(
                DecodeBase64(ReadField(serverFinalMessage.Split(','), 0, "v=")),
                _serverSignature
            )
        )
            throw new AuthenticationException("the broker's SCRAM signature is invalid");
    }

    private (string Nonce, byte[] Salt, int Iterations) ParseChallenge(string challenge)
    {
        var fields = challenge.Split(',');
        var (combinedNonce, salt, count) = (
            ReadField(fields, 0, "r="),
            DecodeBase64(ReadField(fields, 1, "s=")),
            ReadField(fields, 2, "i=")
        );
        if (!combinedNonce.StartsWith(nonce, StringComparison.Ordinal) || combinedNonce.Length == nonce.Length)
            throw new AuthenticationException("the broker's SCRAM nonce does not extend the client's nonce");
        return int.TryParse(count, out var iterations) && iterations is >= MinIterations and <= MaxIterations
            ? (combinedNonce, salt, iterations)
            : throw new AuthenticationException(
                $"the broker requested {count} SCRAM iterations, but only {MinIterations} to "
                    + $"{MaxIterations} are allowed"
            );
    }

    private static string ReadField(string[] fields, int index, string name) =>
        index < fields.Length && fields[index].StartsWith(name, StringComparison.Ordinal)
            ? fields[index][name.Length..]
            : throw Malformed();

    private static byte[] DecodeBase64(string text)
    {
        var bytes = new byte[text.Length];
        return Convert.TryFromBase64String(text, bytes, out var length) ? bytes[..length] : throw Malformed();
    }

    private static IOException Malformed() => new("the broker's SCRAM message is malformed");

    private byte[] Sign(byte[] key, ReadOnlySpan<byte> message) => CryptographicOperations.HmacData(hash, key, message);
}

using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Backup.Hosting;

/// <summary>
/// The bearer token of the API. It reads the file for each use, because Kubernetes updates a mounted Secret in place.
/// Thread-safe.
/// </summary>
internal sealed class ApiToken(string file)
{
    private Issued? _issued;

    /// <exception cref="IOException">The file is unreadable or empty.</exception>
    public string Read()
    {
        try
        {
            var token = File.ReadAllText(file).Trim();
            return token.Length > 0 ? token : throw new IOException($"The token file {file} is empty.");
        }
        catch (UnauthorizedAccessException failure)
        {
            throw new IOException(failure.Message, failure);
        }
    }

    /// <summary>Compares an <c>Authorization</c> header with the token in constant time.</summary>
    /// <inheritdoc cref="Read" path="/exception"/>
    public bool Accepts(string header) =>
        CryptographicOperations.FixedTimeEquals(Hash(header), Hash($"Bearer {Read()}"));

    /// <summary>Returns the server certificate for the current token.</summary>
    /// <inheritdoc cref="Read" path="/exception"/>
    public X509Certificate2 GetCertificate()
    {
        var token = Read();
        var issued = _issued;
        if (issued?.Token != token)
            _issued = issued = new Issued(token, TokenCertificates.Create(token));
        return issued.Certificate;
    }

    private static byte[] Hash(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text));

    private sealed record Issued(string Token, X509Certificate2 Certificate);
}

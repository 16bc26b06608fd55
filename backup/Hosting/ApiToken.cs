using System.Security.Cryptography;
using System.Text;

namespace GitOpsKafka.Backup.Hosting;

/// <summary>
/// The bearer token of the HTTP API. It reads the file for each use, because Kubernetes updates a mounted Secret in
/// place. Thread-safe.
/// </summary>
internal sealed class ApiToken(string file)
{
    private const string Scheme = "Bearer ";

    /// <summary>Returns the value of the <c>Authorization</c> header for a request to another shard.</summary>
    /// <exception cref="IOException">The file is unreadable or empty.</exception>
    public string ReadHeader()
    {
        try
        {
            var token = File.ReadAllText(file).Trim();
            return token.Length > 0 ? Scheme + token : throw new IOException($"The token file {file} is empty.");
        }
        catch (UnauthorizedAccessException failure)
        {
            throw new IOException(failure.Message, failure);
        }
    }

    /// <summary>Compares an <c>Authorization</c> header with the token in constant time.</summary>
    /// <inheritdoc cref="ReadHeader" path="/exception"/>
    public bool Accepts(string header) => CryptographicOperations.FixedTimeEquals(Hash(header), Hash(ReadHeader()));

    private static byte[] Hash(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text));
}

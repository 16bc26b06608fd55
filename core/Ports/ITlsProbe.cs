namespace GitOpsKafka.Core.Ports;

/// <summary>Reads the certificates that TLS servers present. Thread-safe.</summary>
public interface ITlsProbe
{
    /// <summary>
    /// Returns the hexadecimal SHA-256 of the server's certificate, or null if the server is unreachable.
    /// </summary>
    Task<string?> ThumbprintAsync(string host, int port, CancellationToken cancellationToken);
}

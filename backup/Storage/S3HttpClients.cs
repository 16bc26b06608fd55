using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Amazon.Runtime;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Backup.Storage;

/// <summary>Gives the AWS SDK one HTTP client, which can trust a custom CA. Thread-safe.</summary>
internal sealed class S3HttpClients : HttpClientFactory, IDisposable
{
    private readonly HttpClient _client;

    /// <param name="caFile">The PEM file with the only trusted CAs, or null for those of the system.</param>
    /// <param name="translator">Receives each request after the SDK has signed it. The client disposes it.</param>
    public S3HttpClients(string? caFile, DelegatingHandler translator)
    {
        var tls = caFile is null ? new() : TrustAnchors.CreateOptions(ReadCertificates(caFile));
        var handler = HttpHandlers.Create(HttpClient.DefaultProxy, tls);
        handler.ConnectTimeout = TimeSpan.FromSeconds(10);
        translator.InnerHandler = handler;

        // S3ObjectStore limits each operation, including the time to read its body.
        _client = new HttpClient(translator) { Timeout = Timeout.InfiniteTimeSpan };
    }

    public override HttpClient CreateHttpClient(IClientConfig clientConfig) => _client;

    public override bool UseSDKHttpClientCaching(IClientConfig clientConfig) => false;

    public override bool DisposeHttpClientsAfterUse(IClientConfig clientConfig) => false;

    public void Dispose() => _client.Dispose();

    private static X509Certificate2Collection ReadCertificates(string caFile)
    {
        try
        {
            return PemCertificates.Parse(File.ReadAllText(caFile));
        }
        catch (Exception exception)
            when (exception is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw new BackupException(
                BackupReasons.StorageUnavailable,
                $"Cannot read a CA certificate from {caFile}. Check that the file exists and is in PEM format.",
                exception
            );
        }
    }
}

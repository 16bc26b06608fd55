using System.Net.Security;
using System.Security.Cryptography;
using GitOpsKafka.Clients.Network;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Ui.Hosting;

/// <summary>Provides the certificate of the pages, and loads a renewed one without a restart. Thread-safe.</summary>
internal sealed class ConsoleCertificate(IOptions<ConsoleOptions> options, ILogger<ConsoleCertificate> logger)
{
    private readonly Lock _gate = new();
    private (string Certificate, string Key) _files;
    private SslStreamCertificateContext? _context;
    private string? _lastProblem;

    /// <returns>Null if the files contain a certificate and its key.</returns>
    public static string? FindProblem(ConsoleOptions options)
    {
        try
        {
            Parse(Read(options)).TargetCertificate.Dispose();
            return null;
        }
        catch (Exception failure) when (IsUnusable(failure))
        {
            return "Console:CertificateFile and Console:KeyFile must name a PEM certificate and its key: "
                + failure.Message;
        }
    }

    /// <summary>Reads the files for each connection, because proxies keep their few connections open.</summary>
    public SslServerAuthenticationOptions CreateTlsOptions()
    {
        lock (_gate)
        {
            try
            {
                var files = Read(options.Value);
                if (files != _files)
                    _context = Parse(files);
                _files = files;
                _lastProblem = null;
            }
            catch (Exception failure) when (IsUnusable(failure) && _context is not null)
            {
                // During a renewal, one file can be newer than the other.
                if (failure.Message != _lastProblem)
                    logger.CertificateKept(failure.Message);
                _lastProblem = failure.Message;
            }

            return new SslServerAuthenticationOptions { ServerCertificateContext = _context };
        }
    }

    private static (string Certificate, string Key) Read(ConsoleOptions options) =>
        (File.ReadAllText(options.CertificateFile), File.ReadAllText(options.KeyFile));

    private static SslStreamCertificateContext Parse((string Certificate, string Key) files) =>
        PemCertificates.CreateContext(files.Certificate, files.Key);

    private static bool IsUnusable(Exception failure) =>
        failure is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException;
}

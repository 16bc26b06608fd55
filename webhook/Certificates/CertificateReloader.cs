namespace GitOpsKafka.Webhook.Certificates;

/// <summary>
/// Polls the certificate files and starts to serve a new certificate when they change. It polls because a mounted
/// Secret is updated by swapping symbolic links, which file watchers miss. If the new files are unusable, the error is
/// logged once and the old certificate stays in use.
/// </summary>
internal sealed class CertificateReloader(
    IOptions<WebhookOptions> options,
    ServingCertificate serving,
    TimeProvider time,
    ILogger<CertificateReloader> logger
) : BackgroundService
{
    private string? _lastReason;

    /// <summary>Loads the certificate before the server opens its port.</summary>
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        Reload();
        return base.StartAsync(cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(options.Value.CertificateInterval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
            Reload();
    }

    /// <summary>Reads the files, and serves their certificate if it has changed and is usable.</summary>
    internal void Reload()
    {
        var current = serving.Current;
        try
        {
            var loaded = CertificateFileReader.Read(
                options.Value.CertificateFile,
                options.Value.KeyFile,
                time.GetUtcNow(),
                current
            );
            _lastReason = null;
            if (loaded.Digest == current?.Digest)
                return;
            serving.Replace(loaded);
            logger.CertificateLoaded(loaded.Certificate.Subject, loaded.Certificate.Thumbprint, loaded.NotAfter);
        }
        catch (InvalidDataException failure)
        {
            if (failure.Message != _lastReason)
                logger.CertificateKept(current?.NotAfter ?? default, failure.Message);
            _lastReason = failure.Message;
        }
    }
}

namespace GitOpsKafka.Webhook.Certificates.SelfManaged;

/// <summary>
/// Periodically reconciles the shared CA Secret and the webhook configurations. If that fails, the current certificate
/// stays in use, and each reason is logged once.
/// </summary>
internal sealed class WebhookCaLoop(
    WebhookCaReconciler reconciler,
    IOptions<WebhookOptions> options,
    ServingCertificate serving,
    TimeProvider time,
    ILogger<WebhookCaLoop> logger
) : BackgroundService
{
    /// <summary>The interval between reconciliations while the webhook is not ready.</summary>
    private static readonly TimeSpan NotReadyInterval = TimeSpan.FromSeconds(1);

    private string? _lastReason;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            var reason = await TryReconcileAsync(stoppingToken);
            if (reason is not null && reason != _lastReason)
                logger.CertificateKept(serving.Current?.NotAfter ?? default, reason);
            _lastReason = reason;
            await Task.Delay(
                serving.NotReadyReason is null ? options.Value.CertificateInterval : NotReadyInterval,
                time,
                stoppingToken
            );
        }
    }

    private async Task<string?> TryReconcileAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await reconciler.ReconcileAsync(cancellationToken);
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            return exception.Message;
        }
    }
}

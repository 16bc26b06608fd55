namespace GitOpsKafka.Webhook.Serving;

/// <summary>
/// Drains the webhook at shutdown. During the grace period, the webhook reports not ready but keeps serving, and each
/// response closes its connection so that the API server reconnects to another replica. Kubernetes takes several
/// seconds to notify the API server that a pod is terminating: https://github.com/kubernetes/kubernetes/issues/127335.
/// </summary>
internal sealed class ShutdownDrain(IOptions<WebhookOptions> options, TimeProvider time, ILogger<ShutdownDrain> logger)
    : IHostedLifecycleService
{
    private volatile bool _isDraining;

    public bool IsDraining => _isDraining;

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Runs before the server stops listening.</summary>
    public async Task StoppingAsync(CancellationToken cancellationToken)
    {
        _isDraining = true;
        logger.Draining(options.Value.GracePeriod.TotalSeconds);
        await Task.Delay(options.Value.GracePeriod, time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}

namespace GitOpsKafka.Webhook.Serving;

/// <summary>
/// Has the rules compiled before the first review comes: that one would wait for it for hundreds of milliseconds, and somebody with it. Thread-safe.
/// </summary>
/// <param name="rehearse">Runs what is to be compiled. Called once.</param>
internal sealed class WarmUp(Action rehearse, ILogger<WarmUp> logger) : BackgroundService
{
    private volatile bool _isOver;

    /// <summary>Null once it is over, however it went: a slow answer is better than none.</summary>
    public string? WhyNotReady => _isOver ? null : "the rules are not compiled yet";

    /// <summary>
    /// Holds up neither the start of the process nor other services, though it awaits nothing.
    /// Source: https://learn.microsoft.com/dotnet/core/compatibility/extensions/10.0/backgroundservice-executeasync-task.
    /// </summary>
    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            rehearse();
        }
        catch (Exception failure)
        {
            logger.WarmUpFailed(failure);
        }

        _isOver = true;
        return Task.CompletedTask;
    }
}

namespace GitOpsKafka.Webhook.Serving;

/// <summary>
/// Triggers JIT compilation of the rules before the first review, which would otherwise delay a user's request by
/// hundreds of milliseconds. Thread-safe.
/// </summary>
/// <param name="runReviews">Runs the code to compile. It is called once.</param>
internal sealed class WarmUp(Action runReviews, ILogger<WarmUp> logger) : BackgroundService
{
    private volatile bool _isComplete;

    /// <summary>
    /// Null after the warm-up has ended, even if it failed, because a slow response is better than none.
    /// </summary>
    public string? NotReadyReason => _isComplete ? null : "the rules are not compiled yet";

    /// <summary>
    /// Runs the warm-up. Although this method is synchronous, it blocks neither the startup of the process nor other
    /// services. Source:
    /// https://learn.microsoft.com/dotnet/core/compatibility/extensions/10.0/backgroundservice-executeasync-task.
    /// </summary>
    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            runReviews();
        }
        catch (Exception exception)
        {
            logger.WarmUpFailed(exception);
        }

        _isComplete = true;
        return Task.CompletedTask;
    }
}

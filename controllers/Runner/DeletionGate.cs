using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Status;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// Checks before each step of a deletion that its request can still be trusted. A revert normally reaches the worker as
/// a newer request, but not if it was rejected or a process was restarted in between. The deletion then ends, and the
/// reconciler requests it again if a valid head still lacks the resource. Thread-safe.
/// </summary>
internal sealed class DeletionGate(LeaderFence fence, TimeProvider time) : IHostedService
{
    private DateTimeOffset? _startedAt;

    public Task StartAsync(CancellationToken cancellationToken)
    {
        _startedAt = time.GetUtcNow();
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <returns>The result of the step; null if the deletion may proceed.</returns>
    public async Task<StepResult?> CheckAsync(
        IKindController controller,
        DeleteRun run,
        CancellationToken cancellationToken
    )
    {
        if (run.IsObjectDeleted || run.Live.IsTerminating || KeptObjects.IsKept(run.Change))
            return null;
        // A new leader does not know this request, so it would not withdraw it.
        if (await fence.HasTermEndedAsync(run.Request, cancellationToken))
            return new StepResult.Done(new Outcome.Superseded(0));
        if (FindDoubt(run) is not { } doubt)
            return null;
        var health = new Health.Retrying("DeletionUnconfirmed", $"{doubt}, so the reconciler must confirm the deletion")
        {
            IsRetryPending = true,
        };
        await controller.ReportAsync(run, health, cancellationToken);
        return new StepResult.Failed(health.Reason, health.Message, IsRetried: true);
    }

    private string? FindDoubt(DeleteRun run)
    {
        if (UnknownHeads.IsCauseOf(ReportedBlock.Of(run.Live)?.Reason))
            return "the newest commit of a source is unread or has errors";
        return run.Request.PublishedAt < _startedAt ? "the request is from before the start of this worker" : null;
    }
}

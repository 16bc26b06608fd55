using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// Runs the applier for the kind of a resource, and retries while admission rejects the resource. The resource may
/// depend on another one of the same commit that is not applied yet. Thread-safe.
/// </summary>
internal sealed class RetryingApplier(
    IEnumerable<IApplier> appliers,
    ProgressDeadlineFactory deadlines,
    OutcomeReporter reporter
)
{
    /// <param name="live">The live resource before the change; null if it did not exist.</param>
    public async Task<Outcome> ApplyAsync(
        PlatformEvent.ChangeRequested request,
        DesiredResource desired,
        KubeObject? live,
        CancellationToken supersededToken,
        CancellationToken stoppingToken
    )
    {
        var applier = appliers.Single(applier => applier.Kind == request.Resource.Kind);
        var deadline = deadlines.Start(deadlines.DependencyTimeout);
        var lastMessage = "";
        while (true)
        {
            deadline.BeginObservation();
            try
            {
                return await applier.ApplyAsync(request, desired, supersededToken, stoppingToken);
            }
            catch (NotReadyException rejection)
            {
                if (supersededToken.IsCancellationRequested)
                    return new Outcome.Superseded(0);
                if (lastMessage != rejection.Message)
                    await reporter.ReportDelayedAsync(
                        request,
                        live,
                        $"Kubernetes to accept the resource ({rejection.Message})",
                        stoppingToken
                    );
                lastMessage = rejection.Message;
                // The status would clear a retried failure immediately, because the live resource is healthy.
                if (!await deadline.WaitAsync(lastMessage, stoppingToken))
                    return new Outcome.Failed(rejection.Reason, lastMessage, IsRetried: false);
            }
        }
    }
}

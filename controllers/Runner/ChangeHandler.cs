using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// Applies one requested change and reports its outcome. It observes the live state first, so it can be interrupted and
/// run again at any point. Thread-safe; the caller keeps the changes of one resource in order.
/// </summary>
internal sealed class ChangeHandler(
    IKubernetesApi kubernetes,
    RetryingApplier applier,
    DeleteHandler deleteHandler,
    OutcomeReporter reporter,
    ILogger<ChangeHandler> logger
)
{
    /// <param name="attempt">The number of deliveries of this change to this process, starting at 1.</param>
    /// <param name="supersededToken">
    /// Canceled when a newer change of the same resource is queued, so that long work ends early.
    /// </param>
    /// <param name="stoppingToken">
    /// Canceled when the process stops. No outcome is then reported, and the change is delivered again.
    /// </param>
    public async Task HandleAsync(
        PlatformEvent.ChangeRequested request,
        int attempt,
        CancellationToken supersededToken,
        CancellationToken stoppingToken
    )
    {
        using var scope = logger.BeginScope(
            "{ResourceKey} {Commit} {ChangeId}",
            request.Resource,
            request.Cause.Commit.Sha,
            request.ChangeId
        );
        var key = ResourceKinds.ObjectOf(request.Resource);
        var live = await kubernetes.GetAsync(key, stoppingToken);
        if (
            LastAppliedSequence(live, request.Cause.Commit.SourceLabel) is var liveSequence
            && liveSequence > request.Cause.Commit.Sequence
        )
        {
            await reporter.ReportOutcomeAsync(request, new Outcome.Superseded(liveSequence), live, stoppingToken);
            return;
        }

        if (supersededToken.IsCancellationRequested)
        {
            // During a replay of older events, a resource that was deleted since must not be recreated, even briefly.
            await reporter.ReportOutcomeAsync(request, new Outcome.Superseded(0), live, stoppingToken);
            return;
        }

        await reporter.ReportStartedAsync(request, attempt, live, stoppingToken);
        var outcome = await ApplyAsync(request, live, supersededToken, stoppingToken);
        // The change has run, so report its outcome even if the process is stopping. Otherwise the audit log would lack
        // it until redelivery.
        await reporter.ReportOutcomeAsync(
            request,
            outcome,
            await kubernetes.GetAsync(key, CancellationToken.None),
            CancellationToken.None
        );
    }

    private async Task<Outcome> ApplyAsync(
        PlatformEvent.ChangeRequested request,
        KubeObject? live,
        CancellationToken supersededToken,
        CancellationToken stoppingToken
    )
    {
        try
        {
            if (request.Operation == ChangeOperation.Delete)
                return await deleteHandler.DeleteAsync(request, supersededToken, stoppingToken);
            var desired = DesiredResource.FromManifest(
                KubeObject.Of(ResourceKinds.Get(request.Resource.Kind).Type, request.Manifest)
            ) with
            {
                IsUnmanaged = request.Cause.IsHandApplied,
                IsReleased = request.Cause.IsLetGo,
            };
            return await applier.ApplyAsync(
                request,
                Autoscaling.AdoptLiveReplicas(desired, live),
                live,
                supersededToken,
                stoppingToken
            );
        }
        catch (KubernetesApiException rejection) when (rejection.IsRejection)
        {
            return new Outcome.Failed(rejection.Reason, rejection.Message, IsRetried: false);
        }
        catch (KafkaAdminException rejection) when (rejection.IsRejection)
        {
            return new Outcome.Failed($"RefusedBy{rejection.Server}", rejection.Message, IsRetried: false);
        }
    }

    /// <summary>
    /// Returns the sequence number of the last applied commit, or 0 if that commit is from another source, whose
    /// numbers are not comparable.
    /// </summary>
    private static long LastAppliedSequence(KubeObject? live, string source) =>
        (live?.Label(MetadataKeys.Source) ?? source) == source
        && long.TryParse(live?.Annotation(MetadataKeys.Sequence), out var sequence)
            ? sequence
            : 0;
}

using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// Reconciles a resource that depends on a Kafka cluster, such as a topic or a registry. It applies the Kubernetes
/// resource first and then reconciles the rest. It waits for an unreachable Kafka as long as the status of the cluster
/// keeps changing.
/// </summary>
internal abstract class KafkaResourceApplier(
    UncachedObserver observer,
    ObjectWriter writer,
    StatusWriter status,
    ProgressDeadlineFactory deadlines
) : IApplier
{
    public abstract string Kind { get; }

    protected UncachedObserver Observer => observer;

    protected ObjectWriter Writer => writer;

    protected StatusWriter Status => status;

    public async Task<Outcome> ApplyAsync(
        PlatformEvent.ChangeRequested request,
        DesiredResource desired,
        CancellationToken supersededToken,
        CancellationToken stoppingToken
    )
    {
        var parent = ParentOf(desired.Value);
        var run = new ChangeRun(request, desired);
        using var wait = deadlines.StartDependencyWait(Dependencies.Of(desired.Manifest));
        while (true)
        {
            wait.BeginObservation();
            try
            {
                if (await ApplyResourceAsync(run, stoppingToken) is not { } observed)
                    return new Outcome.Superseded(0);
                if (await wait.CallAsync(() => ReconcileAsync(run, observed, stoppingToken)) is { } outcome)
                    return outcome;
            }
            catch (Exception exception)
                when (exception is KafkaAdminException { IsRejection: false } or NotReadyException)
            {
                var liveParent = await observer.GetLiveAsync(parent, stoppingToken);
                var health = liveParent is null ? MissingParent.Waiting(parent) : HealthOf(exception);
                await ReportHealthThrottledAsync(run, health, stoppingToken);
                if (supersededToken.IsCancellationRequested)
                    return new Outcome.Superseded(0);
                if (liveParent is { IsTerminating: true })
                    return new Outcome.Failed(
                        "ClusterBeingDeleted",
                        $"{parent} is being deleted; {desired.Key} will be reconciled when it is recreated",
                        IsRetried: true
                    );
                if (await wait.WaitAsync(exception, liveParent, stoppingToken))
                    continue;

                // Without a parent the status already says ClusterNotFound, which the reconciler acts on.
                var retryPending = new Health.Retrying(health.Reason, health.Message) { IsRetryPending = true };
                if (liveParent is not null)
                    await ReportHealthAsync(desired.Manifest.Key, retryPending, stoppingToken);
                return new Outcome.Failed(health.Reason, health.Message, IsRetried: true);
            }
            catch (KafkaAdminException rejection)
            {
                await ReportHealthAsync(
                    desired.Manifest.Key,
                    new Health.Stalled($"RefusedBy{rejection.Server}", rejection.Message),
                    stoppingToken
                );
                throw;
            }
            catch (KubernetesApiException rejection) when (rejection.IsRejection)
            {
                await ReportHealthAsync(
                    desired.Manifest.Key,
                    new Health.Stalled(rejection.Reason, rejection.Message),
                    stoppingToken
                );
                throw;
            }
        }
    }

    /// <summary>
    /// Returns the parent that must exist before the resource is reconciled: its cluster or, for a schema, its
    /// registry.
    /// </summary>
    protected abstract ResourceKey ParentOf(Resource resource);

    /// <summary>Observes Kafka, applies the remaining effects and updates the status.</summary>
    /// <param name="observed">Contains the current live resource.</param>
    /// <returns>The outcome; null if something changed and the resource must be planned again.</returns>
    protected abstract Task<Outcome?> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Reports in the status why the change cannot proceed. The status fields that describe Kafka are preserved.
    /// </summary>
    protected abstract Task ReportHealthAsync(ObjectKey key, Health health, CancellationToken cancellationToken);

    /// <summary>
    /// Limits the rate of status updates. Copy progress differs in every pass, and each status write would immediately
    /// trigger the next pass.
    /// </summary>
    private async Task ReportHealthThrottledAsync(ChangeRun run, Health health, CancellationToken cancellationToken)
    {
        if (
            run.LastReport.Reason == health.Reason
            && status.Now - run.LastReport.At < OutcomeReporter.MinReportInterval
        )
            return;
        run.LastReport = (health.Reason, status.Now);
        await ReportHealthAsync(run.Desired.Manifest.Key, health, cancellationToken);
    }

    private static Health HealthOf(Exception exception) =>
        exception switch
        {
            NotReadyException { Progress.Length: > 0 } progressing => new Health.Progressing(
                progressing.Reason,
                progressing.Message
            ),
            NotReadyException notReady => new Health.Retrying(notReady.Reason, notReady.Message),
            KafkaAdminException unreachable => new Health.Retrying(
                $"{unreachable.Server}Unreachable",
                unreachable.Message
            ),
            _ => throw new System.Diagnostics.UnreachableException(),
        };

    /// <summary>Applies the Kubernetes resource, without querying Kafka.</summary>
    /// <returns>The observed state; null if the request no longer represents the desired state.</returns>
    private async Task<ObservedState?> ApplyResourceAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var observed = await observer.ObserveResourceAsync(run.Desired.Manifest.Key, cancellationToken);
        if (UnmanagedResources.IsSuperseded(run.Desired, observed))
            return null;
        if (run.Plan(observed)?.Effects.OfType<Effect.ApplyObject>().SingleOrDefault() is not { } effect)
            return observed;
        var written = await writer.ApplyAsync(effect, cancellationToken);
        run.CompletedSteps.Add(effect.Describe());
        return UncachedObserver.WithObject(observed, written);
    }
}

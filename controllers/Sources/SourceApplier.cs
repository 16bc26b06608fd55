using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Kinds.Sources;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Controllers.Sources;

/// <summary>
/// Applies a GitSource. No further work is needed, because the reconciler watches the live resource and maintains its
/// status.
/// </summary>
internal sealed class SourceApplier(UncachedObserver observer, ObjectWriter writer) : IApplier
{
    public string Kind => GitSource.KindName;

    public async Task<Outcome> ApplyAsync(
        PlatformEvent.ChangeRequested request,
        DesiredResource desired,
        CancellationToken supersededToken,
        CancellationToken stoppingToken
    )
    {
        var run = new ChangeRun(request, desired);
        var observed = await observer.ObserveResourceAsync(desired.Manifest.Key, stoppingToken);
        if (UnmanagedResources.IsSuperseded(desired, observed))
            return new Outcome.Superseded(0);
        foreach (var effect in run.Plan(observed)?.Effects.OfType<Effect.ApplyObject>() ?? [])
        {
            await writer.ApplyAsync(effect, stoppingToken);
            run.CompletedSteps.Add(effect.Describe());
        }

        return SuccessOutcome.For(request.ChangeId, run.CompletedSteps, observed.Find(desired.Manifest.Key));
    }
}

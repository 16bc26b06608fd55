using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;

namespace GitOpsKafka.Worker.Karapace;

/// <summary>
/// Reconciles a SchemaRegistry or RestProxy. It applies the resource and then writes the generated objects. Kubernetes
/// starts the pods, and the status reports their progress.
/// </summary>
/// <typeparam name="T">SchemaRegistry or RestProxy.</typeparam>
internal sealed class KarapaceController<T>(
    ResourceApplier resources,
    CachedReader cache,
    ObjectWriter writer,
    UncachedObserver observer,
    IKafkaAdminProvider kafka,
    StatusWriter status,
    WorkTracker workTracker
) : DependentController(resources, cache)
    where T : Resource
{
    public override string Kind => typeof(T).Name;

    /// <summary>False, because the desired number of pods may come from the live resource.</summary>
    public override bool StartsFromCache => false;

    public override bool DerivesStatusFromPods => true;

    public override ResourceKey ParentOf(DesiredResource desired) => KarapaceRenderer.ReferencedBy(desired.Value)[0];

    public override async Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        await writer.DeleteResourceAsync(run, cancellationToken);
        return run.Complete();
    }

    /// <summary>
    /// Records the message in the <see cref="WorkTracker"/>. The status loop combines it with the watched objects and
    /// writes the status.
    /// </summary>
    public override Task ReportAsync(Run run, Health health, CancellationToken cancellationToken)
    {
        workTracker.Report(run.Request.Resource, health);
        return Task.CompletedTask;
    }

    /// <summary>Returns null, because <see cref="KarapaceStatusLoop"/> writes the whole status.</summary>
    public override object? StatusWithoutParent(KubeObject live, ObservedState observed, DateTimeOffset now) => null;

    protected override async Task<ObservedState> ObserveAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var resource = run.Desired.Value;
        var own = run.Resource.ToObservedState();
        var related = await observer.ObserveAsync(
            KarapaceRenderer.ReferencedBy(resource),
            ClusterRenderer.Types,
            resource.Metadata.Namespace,
            KarapaceRenderer.SelectorOf(resource),
            cancellationToken
        );
        return own with { Objects = own.Objects.SetItems(related.Objects) };
    }

    protected override async Task<StepResult> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var resource = run.Desired.Value;
        var referenced = KarapaceRenderer.ReferencedBy(resource);
        if (referenced.FirstOrDefault(key => observed.Find(ResourceKinds.ObjectOf(key)) is null) is { } missing)
            return new StepResult.Requeue(
                $"{missing.Kind}NotFound",
                $"{missing} does not exist yet; the pods are created after it"
            );
        ServerApiException? outage = null;
        try
        {
            if (resource is SchemaRegistry)
                observed = observed.WithView(
                    resource.Key,
                    await kafka.ForRegistry(resource.Key).DescribeAsync([], cancellationToken)
                );
        }
        catch (ServerApiException failure)
        {
            // The objects are written anyway. The pods may not exist yet, or this change may repair them.
            outage = failure;
        }

        var change = run.Plan(observed);
        if (change?.Blocked is { } blocked)
            return new Outcome.Failed(blocked);
        await writer.Preflight.CheckAsync(run, change?.Effects ?? [], cancellationToken);

        var isLevelPending =
            outage is not null && (HasDelta(run, "spec.compatibility") || PendingSettings.Exist(run.Resource.Live));
        if (isLevelPending)
            await SetPendingAsync(run, isPending: true, cancellationToken);

        foreach (var effect in change?.Effects ?? [])
        {
            // Kubernetes performs the restart.
            if (effect is ClusterEffect.RestartNodes)
                continue;
            if (effect is SchemaEffect.SetCompatibility set)
                await kafka.ForRegistry(resource.Key).SetCompatibilityAsync(set.Subject, set.Level, cancellationToken);
            else
                await writer.WriteAsync(effect, cancellationToken);
            run.RecordOnce(effect);
        }

        if (outage is null)
        {
            await SetPendingAsync(run, isPending: false, cancellationToken);
            return run.Complete(observed);
        }

        // The level is set through the registry's API, so the change is not complete before the registry responds. A
        // registry without pods cannot respond, and gets its level from the change that scales it up.
        var needsRegistry = isLevelPending || HasDelta(run, "registry.compatibility");
        return needsRegistry && resource is SchemaRegistry { Spec.Replicas: > 0 }
            ? new StepResult.Requeue($"{outage.Server}Unreachable", outage.Message)
            : run.Complete(observed);
    }

    private async Task SetPendingAsync(ChangeRun run, bool isPending, CancellationToken cancellationToken)
    {
        if (run.Resource.Live is { } live && PendingSettings.Exist(live) != isPending)
            run.Resource.Confirm(
                await status.WriteRecordAsync(
                    live,
                    PendingSettings.Field,
                    _ => isPending ? true : null,
                    cancellationToken
                )
            );
    }

    private static bool HasDelta(ChangeRun run, string path) => run.Request.Deltas.Any(delta => delta.Path == path);
}

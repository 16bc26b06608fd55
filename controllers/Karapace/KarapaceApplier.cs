using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Schemas;
using GitOpsKafka.Platform.Kinds.Karapace.Rendering;
using GitOpsKafka.Platform.Kinds.Registries;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Karapace;

/// <summary>
/// Reconciles a SchemaRegistry or RestProxy. It applies the resource and then writes the generated objects. Kubernetes
/// starts the pods, and the status reports their progress.
/// </summary>
/// <typeparam name="T">SchemaRegistry or RestProxy.</typeparam>
internal sealed class KarapaceApplier<T>(
    UncachedObserver observer,
    ObjectWriter writer,
    StatusWriter status,
    ProgressDeadlineFactory deadlines,
    RegistryObserver registries,
    SubjectWriter subjects,
    WorkTracker workTracker
) : KafkaResourceApplier(observer, writer, status, deadlines)
    where T : Resource
{
    public override string Kind => typeof(T).Name;

    protected override ResourceKey ParentOf(Resource resource) => KarapaceRenderer.ReferencedBy(resource)[0];

    protected override async Task<Outcome?> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var resource = run.Desired.Value;
        observed = await registries.WithRelatedObjectsAsync(observed, resource, cancellationToken);
        if (
            KarapaceRenderer
                .ReferencedBy(resource)
                .FirstOrDefault(key => observed.Find(ResourceKinds.ObjectOf(key)) is null) is
            { } missing
        )
            throw new NotReadyException(
                $"{missing.Kind}NotFound",
                $"{missing} does not exist yet; the pods are created after it"
            );
        if (resource is SchemaRegistry)
            observed = await registries.WithRegistryIfKnownAsync(observed, resource.Key, cancellationToken);
        var change = run.Plan(observed);
        if (change?.Blocked is { } blocked)
            return new Outcome.Failed(blocked.Code, blocked.Explanation, IsRetried: false);
        foreach (var effect in change?.Effects ?? [])
        {
            if (!await subjects.WriteAsync(resource.Key, null, effect, cancellationToken))
                await Writer.WriteAsync(effect, cancellationToken);
            run.CompletedSteps.Add(effect.Describe());
        }

        return SuccessOutcome.For(run.Request.ChangeId, run.CompletedSteps, observed.Find(run.Desired.Manifest.Key));
    }

    /// <summary>
    /// Records the message in the <see cref="WorkTracker"/>. The status loop combines it with the watched objects and
    /// writes the status.
    /// </summary>
    protected override Task ReportHealthAsync(ObjectKey key, Health health, CancellationToken cancellationToken)
    {
        var resource = ResourceKinds.ResourceOf(key);
        if (workTracker.Get(resource)?.Step != health.Message)
            workTracker.Set(resource, new Work(health.Message));
        return Task.CompletedTask;
    }
}

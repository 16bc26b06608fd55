using GitOpsKafka.Controllers.ExternalServices;
using GitOpsKafka.Controllers.Karapace;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.ExternalServices;
using GitOpsKafka.Platform.Kinds.Registries;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Schemas;

/// <summary>
/// Reconciles a Schema. It applies the resource and then registers the schema, unless its subject already contains it.
/// </summary>
internal sealed class SchemaController(
    ResourceApplier resources,
    CachedReader cache,
    DependentDeleter deleter,
    StatusWriter status,
    RegistryObserver registries,
    SubjectWriter subjects,
    SchemaIdTracker ids,
    ExternalSubjectReconciler external
) : DependentController(resources, cache)
{
    public override string Kind => Schema.KindName;

    public override ResourceKey ParentOf(DesiredResource desired) => ((Schema)desired.Value).RegistryKey;

    public override async Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken) =>
        await external.DeleteOnlyResourceAsync(run, cancellationToken)
        ?? await deleter.DeleteFromParentAsync(
            run,
            (registry, effect) => subjects.WriteAsync(registry, null, effect, cancellationToken),
            cancellationToken
        );

    public override Task ReportAsync(Run run, Health health, CancellationToken cancellationToken) =>
        status.WriteAsync(run.Resource, live => SubjectStatus.Of(live, health, status.Now), cancellationToken);

    public override object? StatusWithoutParent(KubeObject live, ObservedState observed, DateTimeOffset now) =>
        SubjectStatus.WithoutRegistry(live, observed, now);

    protected override async Task<ObservedState> ObserveAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var schema = (Schema)run.Desired.Value;
        if (schema.RegistryKey.IsExternalService())
            return await external.ObserveAsync(run, cancellationToken);

        var observed = await registries.WithSubjectAsync(run.Resource.ToObservedState(), schema, cancellationToken);
        var view = observed.Registries[schema.RegistryKey];
        var check = await ids.CheckAsync(run, observed, view.Place!, cancellationToken);
        return observed.WithView(schema.RegistryKey, view with { Ids = check });
    }

    protected override async Task<StepResult> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var schema = (Schema)run.Desired.Value;
        if (schema.RegistryKey.IsExternalService())
            return await external.ReconcileAsync(run, observed, cancellationToken);

        var change = run.Plan(observed);
        if (change?.Blocked is { } blocked)
        {
            var loss = observed.Registries[schema.RegistryKey].Ids?.Loss;
            await status.WriteAsync(
                run.Resource,
                live => SubjectStatus.Blocked(live, blocked, loss, status.Now),
                cancellationToken
            );
            return new StepResult.Failed(blocked);
        }

        try
        {
            foreach (var effect in change?.Effects ?? [])
            {
                if (await subjects.WriteAsync(schema.RegistryKey, schema, effect, cancellationToken))
                    run.CompletedSteps.Add(effect.Describe());
            }
        }
        catch (KafkaAdminException rejection) when (rejection.IsRejection)
        {
            await status.WriteAsync(
                run.Resource,
                live => SubjectStatus.Rejected(live, rejection.Message, LatestVersion(observed, schema), status.Now),
                cancellationToken
            );
            return new StepResult.Failed($"RefusedBy{rejection.Server}", rejection.Message, IsRetried: false);
        }

        if (observed.Registries[schema.RegistryKey].Place is not { Version: > 0 })
            observed = await ObserveAsync(run, cancellationToken);
        // Each registry pod reads the writes of the others from Kafka.
        if (observed.Registries[schema.RegistryKey].Place is not { Version: > 0 } registration)
            return new StepResult.Requeue(
                "RegistryBehind",
                $"the registered schema is not visible in {schema.RegistryKey} yet"
            );
        var check = observed.Registries[schema.RegistryKey].Ids!;
        if (check.Loss is not null && run.Plan(observed)?.Blocked is not null)
            return new StepResult.Replan();

        var subject = (registration, LatestVersion(observed, schema));
        var statusOf = await ids.RecordAsync(schema, SchemaIdTracker.StatusOf(run), subject, check, cancellationToken);
        await status.WriteAsync(run.Resource, statusOf, cancellationToken);
        return run.Complete(observed);
    }

    private static int LatestVersion(ObservedState observed, Schema schema) =>
        observed.Registries[schema.RegistryKey].Subjects.GetValueOrDefault(schema.SubjectName);
}

using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Schemas;
using GitOpsKafka.Platform.Kinds.ExternalServices;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.ExternalServices;

/// <summary>The steps of <see cref="SchemaController"/> for a subject of an external registry. Thread-safe.</summary>
internal sealed class ExternalSubjectReconciler(
    ExternalServiceReader services,
    IKafkaAdminProvider kafka,
    SubjectWriter subjects,
    SchemaIdTracker ids,
    ObjectWriter objects,
    StatusWriter status,
    TimeProvider time
)
{
    /// <summary>Queries only a subject that the registry's resource owns. The plan blocks the others.</summary>
    public async Task<ObservedState> ObserveAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var schema = (Schema)run.Desired.Value;
        var observed = await services.ObserveAsync(run, schema.RegistryKey, cancellationToken);
        if (!observed.FindExternalService(schema.RegistryKey)!.Owns(schema))
            return observed;

        var view = await kafka
            .ForRegistry(schema.RegistryKey)
            .DescribeSubjectAsync(schema, previous: null, cancellationToken);
        var check = await ids.CheckAsync(run, observed, view.Registration, cancellationToken);
        var listing = SubjectListing.Empty.With(schema.SubjectName, view) with { Ids = check };
        return observed.WithView(schema.RegistryKey, listing);
    }

    public async Task<StepResult> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var schema = (Schema)run.Desired.Value;
        var change = run.Plan(observed);
        var listing = observed.ViewsOf<SubjectListing>().GetValueOrDefault(schema.RegistryKey);
        if (change?.Blocked is { } blocked)
        {
            await status.WriteAsync(
                run.Resource,
                live => SubjectStatus.Blocked(live, blocked, listing?.Ids?.Loss, status.Now),
                cancellationToken
            );
            return new StepResult.Failed(blocked);
        }

        if (change?.Effects.OfType<SchemaEffect>().ToList() is [_, ..] effects)
            return await WriteAsync(run, schema, effects, cancellationToken);

        var view = listing!.Subjects[schema.SubjectName];
        Func<KubeObject, SchemaStatus> statusOf = live => UnregisteredStatusOf(live, schema);
        if (view.Registration.Version > 0)
        {
            var subject = (view.Registration, view.LatestVersion);
            statusOf = await ids.RecordAsync(
                schema,
                SchemaIdTracker.StatusOf(run),
                subject,
                listing.Ids!,
                cancellationToken
            );
        }

        await status.WriteAsync(run.Resource, statusOf, cancellationToken);
        return run.Complete(observed);
    }

    /// <summary>Deletes a Schema whose external registry keeps the subject.</summary>
    /// <returns>Null if the subject must be deleted too, or if the registry is not external.</returns>
    public async Task<StepResult?> DeleteOnlyResourceAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        if (!ResourceKinds.ParentOf(run.Live).IsExternalService())
            return null;

        // The request is what the audit log and the preview have shown, so it must announce the deletion too.
        var subject = ResourceJson.Read<Schema>(run.Live.Json).SubjectName;
        var isRequested = run.Request.Effects.Any(effect => effect.Describes(new SchemaEffect.DeleteSubject(subject)));
        if (isRequested && await services.MayDeleteAsync(run.Live, cancellationToken))
            return null;

        run.RecordOnce(new ExternalServiceEffect.KeepSubject(subject));
        await objects.DeleteResourceAsync(run, cancellationToken);
        return run.Complete();
    }

    /// <summary>Writes once, and then waits until the registry reports the result.</summary>
    private async Task<StepResult> WriteAsync(
        ChangeRun run,
        Schema schema,
        List<SchemaEffect> effects,
        CancellationToken cancellationToken
    )
    {
        if (run.WrittenAt is not null)
        {
            var pending = string.Join("; ", effects.Select(effect => effect.Describe()));
            return new StepResult.Requeue(
                "RegistryBehind",
                $"{schema.RegistryKey} does not report this change yet: {pending}"
            );
        }

        foreach (var effect in effects)
        {
            await subjects.WriteAsync(schema.RegistryKey, schema, effect, cancellationToken);
            run.RecordOnce(effect);
        }

        run.WrittenAt = time.GetTimestamp();
        return new StepResult.Replan();
    }

    /// <summary>Only the mode Observe leaves a schema unregistered.</summary>
    private SchemaStatus UnregisteredStatusOf(KubeObject live, Schema schema) =>
        SubjectStatus.Of(
            live,
            new Health.Stalled(
                ServiceReasons.SchemaNotRegistered,
                $"the schema is not a version of subject {schema.SubjectName}, and the mode of "
                    + $"{schema.RegistryKey} is Observe"
            ),
            status.Now
        );
}

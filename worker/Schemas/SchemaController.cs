using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Worker.Schemas;

/// <summary>
/// Reconciles a Schema. It applies the resource and then registers the schema, unless its subject already contains it.
/// </summary>
internal sealed class SchemaController(
    ResourceApplier resources,
    CachedReader cache,
    DependentDeleter deleter,
    StatusWriter status,
    IKafkaAdminProvider kafka,
    SubjectLevelGuard levels,
    SchemaIdTracker ids,
    PolicyReader policies,
    VerifiedWriter verified
) : ServerObjectController(Schema.KindName, resources, cache, status)
{
    public override ResourceKey ParentOf(DesiredResource desired) => ((Schema)desired.Value).RegistryKey;

    public override async Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken) =>
        await policies.DeleteOnlyResourceAsync<Schema>(
            run,
            schema =>
                (
                    new SchemaEffect.DeleteSubject(schema.SubjectName),
                    new ExternalEffect.KeepSubject(schema.SubjectName)
                ),
            cancellationToken
        )
        ?? await deleter.DeleteFromParentAsync(
            run,
            async (registry, effect) =>
                effect is SchemaEffect.DeleteSubject delete
                && await kafka.ForRegistry(registry).DeleteAsync(delete.Subject, cancellationToken),
            cancellationToken
        );

    public override object StatusOf(KubeObject live, Health health, DateTimeOffset now) =>
        SubjectStatus.Of(live, health, now);

    /// <summary>Only a worker checks the IDs for a new Schema, so only its resource can report their loss.</summary>
    protected override bool MayBeBlockedByServer(DesiredResource desired) => false;

    protected override async Task<ObservedState> ObserveAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var schema = (Schema)run.Desired.Value;
        var observed = await policies.ObserveAsync(run, schema.RegistryKey, cancellationToken);
        var policy = ServerPolicy.Of(schema.RegistryKey, observed);
        // The plan blocks a subject of someone else, so the registry is not queried for it.
        if (policy.CheckOwnership(schema) is not null)
            return observed;
        observed = await ids.AddFollowedAsync(schema, observed, cancellationToken);
        schema = schema.Resolve(observed);
        if (schema.Spec.References.FirstOrDefault(reference => reference.Version is null) is { } missing)
            throw ISchemaRegistry.MissingReference(schema, missing);

        var registry = kafka.ForRegistry(schema.RegistryKey);
        if (policy.HasLimitedAccess)
        {
            var subject = await registry.DescribeSubjectAsync(schema, previous: null, cancellationToken);
            var listing = SubjectListing.Empty.With(schema.SubjectName, subject) with
            {
                Ids = await ids.CheckAsync(run, observed, subject.Registration, cancellationToken),
            };
            return observed.WithView(schema.RegistryKey, listing);
        }

        var view = await registry.FindAsync(schema, cancellationToken);
        observed = observed.WithView(schema.RegistryKey, view);
        var check = await ids.CheckAsync(run, observed, view.Place!, cancellationToken);
        return observed.WithView(schema.RegistryKey, view with { Ids = check });
    }

    protected override async Task<StepResult> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var schema = ((Schema)run.Desired.Value).Resolve(observed);
        var state = SubjectState.Of(schema, observed)!;

        var change = run.Plan(observed);
        if (change?.Blocked is { } blocked)
        {
            await Status.WriteAsync(
                run.Resource,
                live => SubjectStatus.Blocked(live, blocked, state.Ids?.Loss, Status.Now),
                cancellationToken
            );
            return new Outcome.Failed(blocked);
        }

        if (state is { Policy.IsReadOnly: true, Registration: null })
        {
            var message =
                $"the schema is not a version of subject {schema.SubjectName}, "
                + $"and the mode of {schema.RegistryKey} is Observe";
            await ReportAsync(run, new Health.Stalled(ServiceReasons.SchemaNotRegistered, message), cancellationToken);
            return run.Complete(observed);
        }

        var effects = change?.Effects.OfType<SchemaEffect>().ToList() ?? [];
        var setsLevelFirst = effects is [SchemaEffect.SetCompatibility, SchemaEffect.RegisterSchema];
        async Task<bool> WriteAsync(Effect effect)
        {
            var registry = kafka.ForRegistry(schema.RegistryKey);
            if (effect is SchemaEffect.SetCompatibility set)
            {
                if (setsLevelFirst)
                    await levels.CheckAsync(schema, observed, cancellationToken);
                await registry.SetCompatibilityAsync(set.Subject, set.Level, cancellationToken);
                return true;
            }

            if (effect is not SchemaEffect.RegisterSchema)
                return false;
            try
            {
                await registry.RegisterAsync(schema, cancellationToken);
                return true;
            }
            catch (ServerApiException failure) when (failure.IsRejection && setsLevelFirst)
            {
                run.Record(await levels.RestoreAsync(schema, state, cancellationToken));
                throw;
            }
        }

        if (state.Policy.MayIgnoreWrites && effects.Count > 0)
        {
            var pending = $"{schema.RegistryKey} does not report this change yet: {VerifiedWriter.Describe(effects)}";
            return await verified.WriteOnceAsync(run, effects, WriteAsync)
                ?? new StepResult.Requeue("RegistryBehind", pending);
        }

        try
        {
            foreach (var effect in effects)
            {
                if (await WriteAsync(effect))
                    run.Record(effect);
            }
        }
        catch (ServerApiException rejection) when (rejection.IsRejection)
        {
            await Status.WriteAsync(
                run.Resource,
                live =>
                    SubjectStatus.Rejected(live, rejection.Message, state.LatestVersionOf(schema), Status.Now) with
                    {
                        RejectedAtLevel = state.List?.Compatibility,
                        References = ReferencedVersions.ToStatus(schema),
                    },
                cancellationToken
            );
            return new Outcome.Failed($"RefusedBy{rejection.Server}", rejection.Message, IsRetried: false);
        }

        if (state.Registration is null)
            observed = await ObserveAsync(run, cancellationToken);
        return await CompleteAsync(run, observed, cancellationToken);
    }

    private async Task<StepResult> CompleteAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var schema = ((Schema)run.Desired.Value).Resolve(observed);
        // Each registry pod reads the writes of the others from Kafka.
        if (SubjectState.Of(schema, observed) is not { Registration: { } registration } state)
            return new StepResult.Requeue(
                "RegistryBehind",
                $"the registered schema is not visible in {schema.RegistryKey} yet"
            );
        var check = state.Ids!;
        if (check.Loss is not null && run.Plan(observed)?.Blocked is not null)
            return new StepResult.Replan();

        var subject = (registration, state.LatestVersionOf(schema));
        var statusOf = await ids.RecordAsync(schema, SchemaIdTracker.StatusOf(run), subject, check, cancellationToken);
        await Status.WriteAsync(
            run.Resource,
            live => statusOf(live) with { OnlyObserved = state.Policy.IsReadOnly ? true : null },
            cancellationToken
        );
        return run.Complete(observed);
    }
}

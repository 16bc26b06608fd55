using GitOpsKafka.Clients.Observers;
using GitOpsKafka.Clients.Observers.Schemas;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Worker.Schemas;

/// <summary>
/// Keeps the compatibility level of a subject if its new schema cannot be registered. A registry validates a schema
/// under the level that the subject has, so the new level must be written first. Thread-safe.
/// </summary>
internal sealed class SubjectLevelGuard(IKafkaAdminProvider kafka, TimeProvider time)
{
    /// <summary>Runs the checks of <c>plan --with-kafka</c>, which write nothing.</summary>
    /// <param name="schema">Each of its references must have a version.</param>
    /// <exception cref="ServerApiException">A reference is missing, or the registry would reject the schema.</exception>
    public async Task CheckAsync(Schema schema, ObservedState observed, CancellationToken cancellationToken)
    {
        var registry = kafka.ForRegistry(schema.RegistryKey);

        // The references of a qualified subject resolve in its context, so only their registration checks them.
        var hasContext = schema.SubjectName.StartsWith(":.", StringComparison.Ordinal);
        foreach (var reference in hasContext ? [] : schema.Spec.References)
        {
            if (await registry.FindIdAsync(reference.Subject, reference.Version!.Value, cancellationToken) is null)
                throw ISchemaRegistry.MissingReference(schema, reference);
        }

        // A test can fail on an earlier version that a registration under NONE does not read.
        if (schema.Spec.Compatibility == SchemaCompatibility.None || registry.Queries is not { } queries)
            return;
        if (await PreviewAsync(queries, schema, observed, cancellationToken) is { Rejection: { } rejection })
            throw new ServerApiException(isRejection: true, rejection) { Server = ISchemaRegistry.Server };
    }

    /// <summary>Restores the observed level after a rejection that the checks could not predict.</summary>
    /// <returns>The effect that was written.</returns>
    public async Task<Effect> RestoreAsync(Schema schema, SubjectState state, CancellationToken cancellationToken)
    {
        var level = state.List is { } list ? list.Levels.GetValueOrDefault(schema.SubjectName) : state.Lookup?.Level;
        await kafka.ForRegistry(schema.RegistryKey).SetCompatibilityAsync(schema.SubjectName, level, cancellationToken);
        return new SchemaEffect.SetCompatibility(schema.SubjectName, level);
    }

    private async Task<ChangePreview> PreviewAsync(
        IRegistryQueries queries,
        Schema schema,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var versions = await queries.ListVersionsAsync(
                schema.SubjectName,
                includeDeleted: false,
                cancellationToken
            );
            var context = new PreviewContext(new Plan("", []), observed, time.GetUtcNow());
            return await new RegistrationPreview(queries, schema, versions, context).RunAsync(cancellationToken);
        }
        catch (ServerApiException failure) when (failure.IsRejection || failure.Code is not null)
        {
            // A registry that denies a test may still accept the schema.
            return ChangePreview.NotChecked(failure.Message);
        }
    }
}

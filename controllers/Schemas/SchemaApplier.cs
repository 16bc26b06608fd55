using GitOpsKafka.Controllers.Karapace;
using GitOpsKafka.Controllers.Runner;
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
internal sealed class SchemaApplier(
    UncachedObserver observer,
    ObjectWriter writer,
    StatusWriter status,
    ProgressDeadlineFactory deadlines,
    RegistryObserver registries,
    SubjectWriter subjects
) : KafkaResourceApplier(observer, writer, status, deadlines)
{
    public override string Kind => Schema.KindName;

    protected override ResourceKey ParentOf(Resource resource) => ((Schema)resource).RegistryKey;

    protected override async Task<Outcome?> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var (key, schema) = (run.Desired.Manifest.Key, (Schema)run.Desired.Value);
        observed = await registries.WithSubjectAsync(observed, schema, cancellationToken);
        var change = run.Plan(observed);
        if (change?.Blocked is { } blocked)
        {
            await ReportHealthAsync(key, new Health.Stalled(blocked.Code, blocked.Explanation), cancellationToken);
            return new Outcome.Failed(blocked.Code, blocked.Explanation, IsRetried: false);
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
            await Status.WriteAsync(
                key,
                live => SubjectStatus.Rejected(live, rejection.Message, LatestVersion(observed, schema), Status.Now),
                cancellationToken
            );
            return new Outcome.Failed($"RefusedBy{rejection.Server}", rejection.Message, IsRetried: false);
        }

        var (registration, latestVersion) = await GetRegistrationAsync(observed, schema, cancellationToken);
        await Status.WriteAsync(
            key,
            live => SubjectStatus.Registered(live, registration, latestVersion, Status.Now),
            cancellationToken
        );
        return SuccessOutcome.For(run.Request.ChangeId, run.CompletedSteps, observed.Find(key));
    }

    protected override Task ReportHealthAsync(ObjectKey key, Health health, CancellationToken cancellationToken) =>
        Status.WriteAsync(key, live => SubjectStatus.Of(live, health, Status.Now), cancellationToken);

    /// <exception cref="NotReadyException">
    /// The schema was registered but is not visible yet, because each registry pod reads the writes of the others from
    /// Kafka.
    /// </exception>
    private async Task<(SchemaRegistration Registration, int Latest)> GetRegistrationAsync(
        ObservedState observed,
        Schema schema,
        CancellationToken cancellationToken
    )
    {
        if (observed.Registries[schema.RegistryKey].Place is not { Version: > 0 })
            observed = await registries.WithSubjectAsync(observed, schema, cancellationToken);
        return observed.Registries[schema.RegistryKey].Place is { Version: > 0 } registration
            ? (registration, LatestVersion(observed, schema))
            : throw new NotReadyException(
                "RegistryBehind",
                $"the registered schema is not visible in {schema.RegistryKey} yet"
            );
    }

    private static int LatestVersion(ObservedState observed, Schema schema) =>
        observed.Registries[schema.RegistryKey].Subjects.GetValueOrDefault(schema.SubjectName);
}

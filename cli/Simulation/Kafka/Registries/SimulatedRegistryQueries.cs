using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Cli.Simulation.Kafka.Registries;

/// <summary>Previews changes with the compatibility rule of a simulated registry. Thread-safe.</summary>
/// <param name="connect">Returns the registry, or throws a <see cref="ServerApiException"/>.</param>
internal sealed class SimulatedRegistryQueries(Func<Task<SimulatedRegistry>> connect) : IRegistryQueries
{
    public Task<ImmutableArray<int>> ListVersionsAsync(
        string subject,
        bool includeDeleted,
        CancellationToken cancellationToken
    ) =>
        QueryAsync(
            registry =>
                VersionsOf(registry, subject)
                    .Where(version => includeDeleted || !version.IsDeleted)
                    .Select(version => version.Version)
                    .ToImmutableArray(),
            cancellationToken
        );

    public Task<SchemaSpec?> ReadVersionAsync(string subject, int version, CancellationToken cancellationToken) =>
        QueryAsync(registry => Find(registry, subject, version)?.Spec, cancellationToken);

    public Task<SchemaCompatibility?> GetEffectiveLevelAsync(string subject, CancellationToken cancellationToken) =>
        QueryAsync<SchemaCompatibility?>(registry => LevelOf(registry, subject), cancellationToken);

    public Task<SchemaTest> TestAsync(
        string subject,
        int? version,
        SchemaSpec schema,
        CancellationToken cancellationToken
    ) => QueryAsync(registry => Test(registry, subject, version, schema), cancellationToken);

    public Task<ImmutableArray<string?>> ListReferrersAsync(
        string subject,
        int version,
        CancellationToken cancellationToken
    ) =>
        QueryAsync<ImmutableArray<string?>>(
            registry =>
                [
                    .. from other in registry.Subjects
                    from schema in other.Value
                    where schema.References.Any(target => target.Subject == subject && target.Version == version)
                    select schema.IsDeleted ? null : other.Key,
                ],
            cancellationToken
        );

    private static SchemaTest Test(SimulatedRegistry registry, string subject, int? version, SchemaSpec schema)
    {
        try
        {
            _ = SimulatedRegistry.RootTypeOf(schema);
        }
        catch (ServerApiException invalid)
        {
            return new SchemaTest(SchemaTestResult.Invalid, invalid.Message);
        }

        return Find(registry, subject, version)?.FindIncompatibility(schema, LevelOf(registry, subject)) is { } problem
            ? new SchemaTest(SchemaTestResult.Incompatible, problem)
            : new SchemaTest(SchemaTestResult.Compatible);
    }

    private static SchemaCompatibility LevelOf(SimulatedRegistry registry, string subject) =>
        registry.SubjectLevels.GetValueOrDefault(subject, registry.GlobalLevel);

    private static RegisteredSchema? Find(SimulatedRegistry registry, string subject, int? version) =>
        VersionsOf(registry, subject).Find(other => other.Version == version && !other.IsDeleted);

    private static List<RegisteredSchema> VersionsOf(SimulatedRegistry registry, string subject) =>
        registry.Subjects.GetValueOrDefault(subject, []);

    private async Task<T> QueryAsync<T>(Func<SimulatedRegistry, T> query, CancellationToken cancellationToken)
    {
        var registry = await connect();
        return await registry.RespondAsync(() => query(registry), cancellationToken);
    }
}

using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;

/// <summary>Intercepts the writes of one incarnation to a schema registry.</summary>
internal sealed class InterceptedRegistry(ISchemaRegistry inner, ResourceKey registry, CallInterceptor calls)
    : ISchemaRegistry
{
    public IRegistryQueries? Queries => inner.Queries;

    public Task<RegistryView> DescribeAsync(
        IReadOnlyCollection<string> subjectsWithCompatibility,
        CancellationToken cancellationToken
    ) => inner.DescribeAsync(subjectsWithCompatibility, cancellationToken);

    public Task<List<string>> ListSubjectsAsync(CancellationToken cancellationToken) =>
        inner.ListSubjectsAsync(cancellationToken);

    public Task ProbeAsync(CancellationToken cancellationToken) => inner.ProbeAsync(cancellationToken);

    public Task<SubjectView> DescribeSubjectAsync(
        Schema schema,
        SubjectView? previous,
        CancellationToken cancellationToken
    ) => inner.DescribeSubjectAsync(schema, previous, cancellationToken);

    public Task<RegistryView> FindAsync(Schema schema, CancellationToken cancellationToken) =>
        inner.FindAsync(schema, cancellationToken);

    public Task<StoredSchema?> ReadSchemaAsync(int id, string subject, CancellationToken cancellationToken) =>
        inner.ReadSchemaAsync(id, subject, cancellationToken);

    public Task<int?> FindIdAsync(string subject, int version, CancellationToken cancellationToken) =>
        inner.FindIdAsync(subject, version, cancellationToken);

    public Task<int?> FindIdIncludingDeletedAsync(string subject, int version, CancellationToken cancellationToken) =>
        inner.FindIdIncludingDeletedAsync(subject, version, cancellationToken);

    public Task RegisterAsync(Schema schema, CancellationToken cancellationToken) =>
        calls.WriteAsync(WriteChannel.Registry, "register-schema", $"{registry}/{schema.Metadata.Name}", () =>
            inner.RegisterAsync(schema, cancellationToken)
        );

    public Task SetCompatibilityAsync(
        string? subject,
        SchemaCompatibility? level,
        CancellationToken cancellationToken
    ) =>
        calls.WriteAsync(WriteChannel.Registry, "set-compatibility", $"{registry}/{subject}", () =>
            inner.SetCompatibilityAsync(subject, level, cancellationToken)
        );

    public Task<bool> DeleteAsync(string subject, CancellationToken cancellationToken) =>
        calls.WriteAsync(WriteChannel.Registry, "delete-subject", $"{registry}/{subject}", () =>
            inner.DeleteAsync(subject, cancellationToken)
        );
}

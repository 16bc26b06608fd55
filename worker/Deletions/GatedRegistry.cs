using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Worker.Deletions;

/// <summary>Passes the deletion of a subject through the <see cref="DeletionGate"/>. Thread-safe.</summary>
internal sealed class GatedRegistry(ISchemaRegistry inner, ResourceKey registry, DeletionGate gate) : ISchemaRegistry
{
    public IRegistryQueries? Queries => inner.Queries;

    public async Task<bool> DeleteAsync(string subject, CancellationToken cancellationToken)
    {
        await gate.RequireAsync(new Destruction(DestructibleType.Subject, subject, registry), cancellationToken);
        return await inner.DeleteAsync(subject, cancellationToken);
    }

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
        inner.RegisterAsync(schema, cancellationToken);

    public Task SetCompatibilityAsync(
        string? subject,
        SchemaCompatibility? level,
        CancellationToken cancellationToken
    ) => inner.SetCompatibilityAsync(subject, level, cancellationToken);
}

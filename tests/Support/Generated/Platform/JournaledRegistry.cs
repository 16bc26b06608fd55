using GitOpsKafka.Cli.Simulation.Kafka.Registries;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>Sends the requests of a process to a simulated registry, and records its writes.</summary>
/// <param name="connect">Returns the server for one request. It receives whether the request is a write.</param>
internal sealed class JournaledRegistry(
    Func<bool, Task<(string Name, SimulatedRegistry Server)>> connect,
    WriteJournal journal
) : ISchemaRegistry
{
    public IRegistryQueries Queries => new SimulatedRegistryQueries(async () => (await connect(false)).Server);

    public Task ProbeAsync(CancellationToken cancellationToken) => DescribeAsync([], cancellationToken);

    public Task<RegistryView> DescribeAsync(
        IReadOnlyCollection<string> subjectsWithCompatibility,
        CancellationToken cancellationToken
    ) => ReadAsync(server => server.DescribeAsync(subjectsWithCompatibility, cancellationToken));

    public Task<SubjectView> DescribeSubjectAsync(
        Schema schema,
        SubjectView? previous,
        CancellationToken cancellationToken
    ) => ReadAsync(server => server.DescribeSubjectAsync(schema, previous, cancellationToken));

    public Task<RegistryView> FindAsync(Schema schema, CancellationToken cancellationToken) =>
        ReadAsync(server => server.FindAsync(schema, cancellationToken));

    public Task<StoredSchema?> ReadSchemaAsync(int id, string subject, CancellationToken cancellationToken) =>
        ReadAsync(server => server.ReadSchemaAsync(id, subject, cancellationToken));

    public Task<int?> FindIdAsync(string subject, int version, CancellationToken cancellationToken) =>
        ReadAsync(server => server.FindIdAsync(subject, version, cancellationToken));

    public Task RegisterAsync(Schema schema, CancellationToken cancellationToken) =>
        WriteAsync("register-schema", schema.SubjectName, async server =>
        {
            await server.RegisterAsync(schema, cancellationToken);
            return true;
        });

    public Task SetCompatibilityAsync(
        string? subject,
        SchemaCompatibility? level,
        CancellationToken cancellationToken
    ) => WriteAsync("set-compatibility", subject, async server =>
        {
            await server.SetCompatibilityAsync(subject, level, cancellationToken);
            return true;
        });

    public Task<bool> DeleteAsync(string subject, CancellationToken cancellationToken) =>
        WriteAsync("delete-subject", subject, server => server.DeleteAsync(subject, cancellationToken));

    private async Task<T> ReadAsync<T>(Func<SimulatedRegistry, Task<T>> read) =>
        await read((await connect(false)).Server);

    private async Task<bool> WriteAsync(string operation, string? subject, Func<SimulatedRegistry, Task<bool>> write)
    {
        var (name, server) = await connect(true);
        return await journal.RecordAsync(
            subject is null ? $"registry/{name}/config" : $"registry/{name}/subject/{subject}",
            operation,
            () => ServerObjects.Of(name, server),
            () => write(server)
        );
    }
}

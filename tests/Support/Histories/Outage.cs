using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>
/// Makes the processes' calls to the servers of a chosen resource fail. The pods of those servers stay ready.
/// </summary>
internal sealed class Outage(IKafkaAdminProvider kafka, IConnectApiProvider connects)
    : IKafkaAdminProvider,
        IConnectApiProvider
{
    /// <summary>The resource whose servers fail; null while all servers work.</summary>
    public ResourceKey? Target { get; set; }

    /// <inheritdoc cref="OutageCase.OnlyWritesFail"/>
    public bool OnlyWritesFail { get; set; }

    public ISchemaRegistry ForRegistry(ResourceKey registry) =>
        new RegistryApi(this, registry, kafka.ForRegistry(registry));

    IKafkaAdmin IKafkaAdminProvider.For(ResourceKey cluster) => new Admin(this, cluster, kafka.For(cluster));

    IConnectApi IConnectApiProvider.For(ResourceKey connect) => new ConnectApi(this, connect, connects.For(connect));

    private Task<T> ReadAsync<T>(ResourceKey key, Func<Task<T>> call) =>
        key == Target && !OnlyWritesFail ? Task.FromException<T>(Failure(key)) : call();

    private Task<T> WriteAsync<T>(ResourceKey key, Func<Task<T>> call) =>
        key == Target ? Task.FromException<T>(Failure(key)) : call();

    private Task WriteAsync(ResourceKey key, Func<Task> call) =>
        key == Target ? Task.FromException(Failure(key)) : call();

    private static ServerApiException Failure(ResourceKey key) =>
        new(isRejection: false, $"{key} did not respond")
        {
            Server = key.Kind == SchemaRegistry.KindName ? ISchemaRegistry.Server : "Kafka",
        };

    private sealed class Admin(Outage outage, ResourceKey key, IKafkaAdmin inner) : DelegatingKafkaAdmin
    {
        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) => call.IsWrite ? outage.WriteAsync(key, () => invoke(inner)) : outage.ReadAsync(key, () => invoke(inner));
    }

    private sealed class RegistryApi(Outage outage, ResourceKey key, ISchemaRegistry inner) : ISchemaRegistry
    {
        public Task<RegistryView> DescribeAsync(
            IReadOnlyCollection<string> subjectsWithCompatibility,
            CancellationToken cancellationToken
        ) => outage.ReadAsync(key, () => inner.DescribeAsync(subjectsWithCompatibility, cancellationToken));

        public Task ProbeAsync(CancellationToken cancellationToken) => DescribeAsync([], cancellationToken);

        public Task<SubjectView> DescribeSubjectAsync(
            Schema schema,
            SubjectView? previous,
            CancellationToken cancellationToken
        ) => outage.ReadAsync(key, () => inner.DescribeSubjectAsync(schema, previous, cancellationToken));

        public Task<RegistryView> FindAsync(Schema schema, CancellationToken cancellationToken) =>
            outage.ReadAsync(key, () => inner.FindAsync(schema, cancellationToken));

        public Task<StoredSchema?> ReadSchemaAsync(int id, string subject, CancellationToken cancellationToken) =>
            outage.ReadAsync(key, () => inner.ReadSchemaAsync(id, subject, cancellationToken));

        public Task<int?> FindIdAsync(string subject, int version, CancellationToken cancellationToken) =>
            outage.ReadAsync(key, () => inner.FindIdAsync(subject, version, cancellationToken));

        public Task RegisterAsync(Schema schema, CancellationToken cancellationToken) =>
            outage.WriteAsync(key, () => inner.RegisterAsync(schema, cancellationToken));

        public Task SetCompatibilityAsync(
            string? subject,
            SchemaCompatibility? level,
            CancellationToken cancellationToken
        ) => outage.WriteAsync(key, () => inner.SetCompatibilityAsync(subject, level, cancellationToken));

        public Task<bool> DeleteAsync(string subject, CancellationToken cancellationToken) =>
            outage.WriteAsync(key, () => inner.DeleteAsync(subject, cancellationToken));
    }

    private sealed class ConnectApi(Outage outage, ResourceKey key, IConnectApi inner) : IConnectApi
    {
        public Task<ImmutableSortedDictionary<string, ConnectorView>> DescribeConnectorsAsync(
            CancellationToken cancellationToken
        ) => outage.ReadAsync(key, () => inner.DescribeConnectorsAsync(cancellationToken));

        public Task ProbeAsync(CancellationToken cancellationToken) => DescribeConnectorsAsync(cancellationToken);

        public Task<ImmutableArray<ConnectorConfigError>> ValidateConnectorAsync(
            IReadOnlyDictionary<string, string> config,
            CancellationToken cancellationToken
        ) => outage.ReadAsync(key, () => inner.ValidateConnectorAsync(config, cancellationToken));

        public Task<ImmutableArray<ConnectorPlugin>> DescribePluginsAsync(CancellationToken cancellationToken) =>
            outage.ReadAsync(key, () => inner.DescribePluginsAsync(cancellationToken));

        public Task<ImmutableArray<ConnectorOffset>> DescribeOffsetsAsync(
            string name,
            CancellationToken cancellationToken
        ) => outage.ReadAsync(key, () => inner.DescribeOffsetsAsync(name, cancellationToken));

        public Task ChangeOffsetsAsync(
            string name,
            IReadOnlyList<ConnectorOffset>? offsets,
            CancellationToken cancellationToken
        ) => outage.WriteAsync(key, () => inner.ChangeOffsetsAsync(name, offsets, cancellationToken));

        public Task CreateConnectorAsync(
            string name,
            ConnectorState state,
            IReadOnlyDictionary<string, string> config,
            CancellationToken cancellationToken
        ) => outage.WriteAsync(key, () => inner.CreateConnectorAsync(name, state, config, cancellationToken));

        public Task ConfigureConnectorAsync(
            string name,
            IReadOnlyDictionary<string, string> config,
            CancellationToken cancellationToken
        ) => outage.WriteAsync(key, () => inner.ConfigureConnectorAsync(name, config, cancellationToken));

        public Task SetStateAsync(string name, ConnectorState state, CancellationToken cancellationToken) =>
            outage.WriteAsync(key, () => inner.SetStateAsync(name, state, cancellationToken));

        public Task SetLoggerAsync(string name, LoggerLevel level, CancellationToken cancellationToken) =>
            outage.WriteAsync(key, () => inner.SetLoggerAsync(name, level, cancellationToken));

        public Task RestartFailedAsync(string name, CancellationToken cancellationToken) =>
            outage.WriteAsync(key, () => inner.RestartFailedAsync(name, cancellationToken));

        public Task<bool> DeleteConnectorAsync(string name, CancellationToken cancellationToken) =>
            outage.WriteAsync(key, () => inner.DeleteConnectorAsync(name, cancellationToken));
    }
}

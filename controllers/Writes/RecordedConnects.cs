using System.Collections.Immutable;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Controllers.Writes;

/// <summary>Passes every write to Kafka Connect through the <see cref="WriteRecorder"/>. Thread-safe.</summary>
internal sealed class RecordedConnects(IConnectApiProvider inner, WriteRecorder recorder) : IConnectApiProvider
{
    public IConnectApi For(ResourceKey connect) => new Api(inner.For(connect), connect, recorder);

    private sealed class Api(IConnectApi inner, ResourceKey connect, WriteRecorder recorder) : IConnectApi
    {
        public Task ProbeAsync(CancellationToken cancellationToken) => inner.ProbeAsync(cancellationToken);

        public Task<ImmutableSortedDictionary<string, ConnectorView>> DescribeConnectorsAsync(
            CancellationToken cancellationToken
        ) => inner.DescribeConnectorsAsync(cancellationToken);

        public Task<ImmutableArray<ConnectorConfigError>> ValidateConnectorAsync(
            IReadOnlyDictionary<string, string> config,
            CancellationToken cancellationToken
        ) => inner.ValidateConnectorAsync(config, cancellationToken);

        public Task<ImmutableArray<ConnectorPlugin>> DescribePluginsAsync(CancellationToken cancellationToken) =>
            inner.DescribePluginsAsync(cancellationToken);

        public Task<ImmutableArray<ConnectorOffset>> DescribeOffsetsAsync(
            string name,
            CancellationToken cancellationToken
        ) => inner.DescribeOffsetsAsync(name, cancellationToken);

        public Task CreateConnectorAsync(
            string name,
            ConnectorState state,
            IReadOnlyDictionary<string, string> config,
            CancellationToken cancellationToken
        ) =>
            RecordAsync(
                "create-connector",
                $"create connector {name}",
                () => inner.CreateConnectorAsync(name, state, config, cancellationToken),
                cancellationToken
            );

        public Task ConfigureConnectorAsync(
            string name,
            IReadOnlyDictionary<string, string> config,
            CancellationToken cancellationToken
        ) =>
            RecordAsync(
                "configure-connector",
                $"configure connector {name}",
                () => inner.ConfigureConnectorAsync(name, config, cancellationToken),
                cancellationToken
            );

        public Task SetStateAsync(string name, ConnectorState state, CancellationToken cancellationToken) =>
            RecordAsync(
                "set-connector-state",
                $"set the state of connector {name} to {Print.EnumValue(state)}",
                () => inner.SetStateAsync(name, state, cancellationToken),
                cancellationToken
            );

        public Task RestartFailedAsync(string name, CancellationToken cancellationToken) =>
            RecordAsync(
                "restart-connector",
                $"restart the failed tasks of connector {name}",
                () => inner.RestartFailedAsync(name, cancellationToken),
                cancellationToken
            );

        public Task<bool> DeleteConnectorAsync(string name, CancellationToken cancellationToken) =>
            recorder.RecordAsync(
                new ServerWrite(connect, "delete-connector", $"delete connector {name}"),
                () => inner.DeleteConnectorAsync(name, cancellationToken),
                cancellationToken
            );

        private Task<bool> RecordAsync(
            string operation,
            string description,
            Func<Task> send,
            CancellationToken cancellationToken
        ) =>
            recorder.RecordAsync(
                new ServerWrite(connect, operation, description),
                async () =>
                {
                    await send();
                    return true;
                },
                cancellationToken
            );
    }
}

using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Controllers.Writes;

/// <summary>Passes every write to Kafka Connect through the <see cref="WriteRecorder"/>. Thread-safe.</summary>
internal sealed class RecordedConnects(IConnectApiProvider inner, WriteRecorder recorder) : IConnectApiProvider
{
    public IConnectApi For(ResourceKey connect) => new Api(inner.For(connect), connect, recorder);

    private sealed class Api(IConnectApi inner, ResourceKey connect, WriteRecorder recorder)
        : DelegatingConnectApi(inner)
    {
        public override Task ChangeOffsetsAsync(
            string name,
            IReadOnlyList<ConnectorOffset>? offsets,
            CancellationToken cancellationToken
        ) =>
            RecordAsync(
                "change-offsets",
                $"change the offsets of connector {name}",
                () => base.ChangeOffsetsAsync(name, offsets, cancellationToken),
                cancellationToken
            );

        public override Task CreateConnectorAsync(
            string name,
            ConnectorState state,
            IReadOnlyDictionary<string, string> config,
            CancellationToken cancellationToken
        ) =>
            RecordAsync(
                "create-connector",
                $"create connector {name}",
                () => base.CreateConnectorAsync(name, state, config, cancellationToken),
                cancellationToken
            );

        public override Task ConfigureConnectorAsync(
            string name,
            IReadOnlyDictionary<string, string> config,
            CancellationToken cancellationToken
        ) =>
            RecordAsync(
                "configure-connector",
                $"configure connector {name}",
                () => base.ConfigureConnectorAsync(name, config, cancellationToken),
                cancellationToken
            );

        public override Task SetStateAsync(string name, ConnectorState state, CancellationToken cancellationToken) =>
            RecordAsync(
                "set-connector-state",
                $"set the state of connector {name} to {Print.EnumValue(state)}",
                () => base.SetStateAsync(name, state, cancellationToken),
                cancellationToken
            );

        public override Task RestartFailedAsync(string name, CancellationToken cancellationToken) =>
            RecordAsync(
                "restart-connector",
                $"restart the failed tasks of connector {name}",
                () => base.RestartFailedAsync(name, cancellationToken),
                cancellationToken
            );

        public override Task<bool> DeleteConnectorAsync(string name, CancellationToken cancellationToken) =>
            recorder.RecordAsync(
                new ServerWrite(connect, "delete-connector", $"delete connector {name}"),
                () => base.DeleteConnectorAsync(name, cancellationToken),
                cancellationToken
            );

        public override Task SetLoggerAsync(string name, LoggerLevel level, CancellationToken cancellationToken) =>
            RecordAsync(
                "set-logger",
                $"set logger {name} to {Print.EnumValue(level)}",
                () => base.SetLoggerAsync(name, level, cancellationToken),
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

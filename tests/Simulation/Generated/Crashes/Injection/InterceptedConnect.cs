namespace GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;

/// <summary>Intercepts the writes of one incarnation to Kafka Connect.</summary>
internal sealed class InterceptedConnect(IConnectApiProvider inner, CallInterceptor calls) : IConnectApiProvider
{
    public IConnectApi For(ResourceKey connect) => new Api(inner.For(connect), connect, calls);

    private sealed class Api(IConnectApi inner, ResourceKey connect, CallInterceptor calls)
        : DelegatingConnectApi(inner)
    {
        public override Task ChangeOffsetsAsync(
            string name,
            IReadOnlyList<ConnectorOffset>? offsets,
            CancellationToken cancellationToken
        ) => WriteAsync("change-offsets", name, () => base.ChangeOffsetsAsync(name, offsets, cancellationToken));

        public override Task CreateConnectorAsync(
            string name,
            ConnectorState state,
            IReadOnlyDictionary<string, string> config,
            CancellationToken cancellationToken
        ) =>
            WriteAsync("create-connector", name, () =>
                base.CreateConnectorAsync(name, state, config, cancellationToken)
            );

        public override Task ConfigureConnectorAsync(
            string name,
            IReadOnlyDictionary<string, string> config,
            CancellationToken cancellationToken
        ) =>
            WriteAsync("configure-connector", name, () =>
                base.ConfigureConnectorAsync(name, config, cancellationToken)
            );

        public override Task SetStateAsync(string name, ConnectorState state, CancellationToken cancellationToken) =>
            WriteAsync("set-connector-state", name, () => base.SetStateAsync(name, state, cancellationToken));

        public override Task RestartFailedAsync(string name, CancellationToken cancellationToken) =>
            WriteAsync("restart-connector", name, () => base.RestartFailedAsync(name, cancellationToken));

        public override Task<bool> DeleteConnectorAsync(string name, CancellationToken cancellationToken) =>
            calls.WriteAsync(WriteChannel.Connect, "delete-connector", $"{connect}/{name}", () =>
                base.DeleteConnectorAsync(name, cancellationToken)
            );

        private Task WriteAsync(string operation, string name, Func<Task> send) =>
            calls.WriteAsync(WriteChannel.Connect, operation, $"{connect}/{name}", send);
    }
}

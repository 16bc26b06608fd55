namespace GitOpsKafka.Worker.Connectors;

/// <summary>Registers the services that reconcile KafkaConnectors and monitor their Connect clusters.</summary>
internal static class ConnectorModule
{
    public static IServiceCollection AddConnectorModule(this IServiceCollection services) =>
        services
            .AddKindController<ConnectorController>()
            .AddSingleton<ConnectorMonitor>()
            .AddSingleton<ConnectRejections>()
            .AddSingleton<OffsetChanger>()
            .AddSingleton<ConnectorRestarter>()
            .AddLoop<ConnectLoop>()
            .AddLoop<ExternalConnectLoop>()
            .AddLoop<ConnectorRemovalLoop>();
}

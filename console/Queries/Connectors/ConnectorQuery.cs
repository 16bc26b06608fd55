using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Connectors;

/// <summary>Describes one KafkaConnector from its spec and its status. Thread-safe.</summary>
public sealed class ConnectorQuery(ResourceViewQuery views)
{
    /// <returns>Null if the connector does not exist or the viewer may not read it.</returns>
    public ResourceView<ConnectorDetails>? Run(ViewRequest request) =>
        views.Run<KafkaConnector, ConnectorDetails>(request, (connector, _) => Describe(connector));

    private static ConnectorDetails Describe(KafkaConnector connector) =>
        new(
            ConnectorColumns.Of(connector),
            connector.Spec.State,
            connector.Spec.TasksMax,
            HasAutoRestart: connector.Spec.AutoRestart is not null,
            connector.Status?.Restarts ?? 0,
            connector.Status?.Tasks ?? [],
            ConfigEntry.Of(connector.Spec.Config)
        );
}

/// <param name="Restarts">The number of automatic restarts.</param>
public sealed record ConnectorDetails(
    ConnectorColumns Figures,
    ConnectorState DesiredState,
    int TasksMax,
    bool HasAutoRestart,
    int Restarts,
    IReadOnlyList<ConnectorTask> Tasks,
    ImmutableArray<ConfigEntry> Config
);

using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Connectors;

/// <summary>Lists KafkaConnectors with the state of their tasks. Thread-safe.</summary>
public sealed class ConnectorListQuery(LiveResources resources)
    : ResourceListQuery<KafkaConnector, ConnectorColumns>(resources, KafkaConnector.KindName)
{
    protected override IReadOnlyDictionary<string, Func<ConnectorColumns, IComparable?>> SortKeys { get; } =
        new Dictionary<string, Func<ConnectorColumns, IComparable?>>
        {
            ["class"] = connector => connector.ShortClass,
            ["connectorState"] = connector => connector.State,
            ["tasks"] = connector => connector.Tasks,
            ["failed"] = connector => connector.FailedTasks,
        };

    protected override ConnectorColumns Describe(Viewer viewer, KafkaConnector resource, ResourceEntry entry) =>
        ConnectorColumns.Of(resource);

    protected override string? SearchTextOf(KafkaConnector resource) =>
        $"{resource.ConnectorName}\n{resource.Spec.Class}";
}

/// <param name="State">The state that Kafka Connect reports, such as <c>RUNNING</c>; null if it is unknown.</param>
public sealed record ConnectorColumns(
    string ConnectorName,
    string Class,
    string? State,
    int Tasks,
    int RunningTasks,
    int FailedTasks
)
{
    /// <summary>The class without its package.</summary>
    public string ShortClass => Class[(Class.LastIndexOf('.') + 1)..];

    /// <summary>Returns how much attention a state of a connector or a task needs.</summary>
    public static StatusLevel LevelOf(string? state) =>
        state switch
        {
            "RUNNING" => StatusLevel.Success,
            "FAILED" => StatusLevel.Error,
            "PAUSED" or "STOPPED" => StatusLevel.Inactive,
            _ => StatusLevel.Warning,
        };

    internal static ConnectorColumns Of(KafkaConnector connector)
    {
        var tasks = connector.Status?.Tasks ?? [];
        return new ConnectorColumns(
            connector.ConnectorName,
            connector.Spec.Class,
            connector.Status?.State,
            tasks.Count,
            tasks.Count(task => LevelOf(task.State) == StatusLevel.Success),
            tasks.Count(task => LevelOf(task.State) == StatusLevel.Error)
        );
    }
}

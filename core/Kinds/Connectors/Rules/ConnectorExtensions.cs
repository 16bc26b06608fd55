using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connectors.Rules;

/// <summary>
/// Derives information about a connector from its manifest and from the KafkaConnect that runs it. Thread-safe.
/// </summary>
internal static class ConnectorExtensions
{
    private const string Sink = "sink";

    private const string Source = "source";

    public static Settings Settings(this KafkaConnector connector) => new(connector.Spec.Config);

    /// <summary>Returns the KafkaConnect that runs the connector, or null if it is unknown.</summary>
    public static KafkaConnect? ConnectOf(this IRelatedResources related, KafkaConnector connector) =>
        related.FindParent<KafkaConnect>(connector);

    /// <summary>
    /// Returns the source and sink plugins of the workers. The result is empty until the status lists the plugins.
    /// </summary>
    public static IEnumerable<ConnectorPlugin> InstalledConnectors(this KafkaConnect connect) =>
        (connect.Status?.ConnectorPlugins ?? []).Where(plugin => plugin?.Type is Sink or Source);

    /// <summary>
    /// Returns whether the name refers to the plugin. As in Kafka Connect, it can be the full class name, the simple
    /// name, or the simple name without the suffix "Connector".
    /// </summary>
    public static bool MatchesName(this ConnectorPlugin plugin, string name) =>
        plugin.Class == name || SimpleName(plugin.Class) == name || SimpleName(plugin.Class) == $"{name}Connector";

    /// <summary>Returns the class name without its package.</summary>
    public static string SimpleName(string name) => name[(name.LastIndexOf('.') + 1)..];

    /// <summary>
    /// Returns whether the connector copies records out of Kafka. It returns false if the type is unknown.
    /// </summary>
    public static bool IsSink(this KafkaConnector connector, IRelatedResources related) =>
        TypeOf(connector, related) == Sink;

    /// <summary>
    /// Returns whether the connector copies records into Kafka. It returns false if the type is unknown.
    /// </summary>
    public static bool IsSource(this KafkaConnector connector, IRelatedResources related) =>
        TypeOf(connector, related) == Source;

    private static string? TypeOf(KafkaConnector connector, IRelatedResources related) =>
        related
            .ConnectOf(connector)
            ?.InstalledConnectors()
            .FirstOrDefault(plugin => plugin.MatchesName(connector.Spec.Class))
            ?.Type
        ?? (
            ClassEndsWith(connector, "Sink") ? Sink
            : ClassEndsWith(connector, "Source") ? Source
            : null
        );

    private static bool ClassEndsWith(KafkaConnector connector, string suffix) =>
        connector.Spec.Class.EndsWith(suffix, StringComparison.Ordinal)
        || connector.Spec.Class.EndsWith($"{suffix}Connector", StringComparison.Ordinal);
}

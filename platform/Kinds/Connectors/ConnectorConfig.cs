using System.Collections.Immutable;
using System.Globalization;
using GitOpsKafka.Platform.Kinds.Connect.Rendering;
using GitOpsKafka.Platform.Observation;

namespace GitOpsKafka.Platform.Kinds.Connectors;

/// <summary>
/// Builds the desired configuration of a connector and compares it with the configuration in Kafka Connect. Pure.
/// </summary>
public static class ConnectorConfig
{
    /// <summary>
    /// Returns the whole configuration as Kafka Connect stores it, with the paths of the referenced Secrets.
    /// </summary>
    public static ImmutableSortedDictionary<string, string> Of(KafkaConnector connector) =>
        connector
            .Spec.Config.ToImmutableSortedDictionary(
                setting => setting.Key,
                setting => ConnectSettings.ExpandSecretPaths(setting.Value.Text),
                StringComparer.Ordinal
            )
            .SetItem("name", connector.ConnectorName)
            .SetItem("connector.class", connector.Spec.Class)
            .SetItem("tasks.max", connector.Spec.TasksMax.ToString(CultureInfo.InvariantCulture));

    /// <summary>
    /// Returns whether Kafka Connect has the desired configuration and target state. The health of the tasks is not
    /// considered.
    /// </summary>
    public static bool IsApplied(KafkaConnector connector, ConnectorView view) =>
        ChangedKeys(Of(connector), view).IsEmpty && (view.TargetState ?? connector.Spec.State) == connector.Spec.State;

    /// <summary>Returns the names of the differing settings, sorted.</summary>
    internal static ImmutableArray<string> ChangedKeys(
        ImmutableSortedDictionary<string, string> desired,
        ConnectorView view
    ) =>
        [
            .. desired
                .Keys.Union(view.Config.Keys, StringComparer.Ordinal)
                .Where(name => desired.GetValueOrDefault(name) != view.Config.GetValueOrDefault(name))
                .Order(StringComparer.Ordinal),
        ];
}

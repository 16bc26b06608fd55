using GitOpsKafka.Core.Kinds.Connect.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connectors;

/// <summary>
/// Builds the desired configuration of a connector and compares it with the configuration in Kafka Connect. Pure.
/// </summary>
public static class ConnectorConfig
{
    /// <summary>
    /// Returns the declared configuration as Kafka Connect stores it. Secret references get their paths only on a
    /// KafkaConnect, because the workers of an external cluster have their own config providers.
    /// </summary>
    public static ImmutableSortedDictionary<string, string> Of(KafkaConnector connector) =>
        connector
            .Spec.Config.ToImmutableSortedDictionary(
                setting => setting.Key,
                setting =>
                    connector.Policy.MountsSecrets
                        ? ConnectSettings.ExpandSecretPaths(setting.Value.Text)
                        : setting.Value.Text,
                StringComparer.Ordinal
            )
            .SetItem("name", connector.ConnectorName)
            .SetItem("connector.class", connector.Spec.Class)
            .SetItem("tasks.max", connector.Spec.TasksMax.ToString(CultureInfo.InvariantCulture));

    /// <summary>
    /// Returns whether Kafka Connect has the desired configuration and target state. The health of the tasks is not
    /// considered, and a masked value counts as equal. See <see cref="MayHideChange"/>.
    /// </summary>
    public static bool IsApplied(KafkaConnector connector, ConnectorView view) =>
        ChangedKeys(connector, Unmask(connector, view)).IsEmpty
        && (view.TargetState ?? connector.Spec.State) == connector.Spec.State;

    /// <summary>
    /// Returns the view with the declared values in place of the masks that an external cluster reports. Such a value
    /// is unknown, and would otherwise differ after every write.
    /// </summary>
    internal static ConnectorView Unmask(KafkaConnector connector, ConnectorView view) =>
        view with
        {
            Config = view.Config.SetItems(FindMasked(connector, view)),
        };

    /// <summary>
    /// Returns whether a mask may hide a value that was never written. Only the status can show that a change has
    /// written the current spec, so nothing but that change may report the connector as ready.
    /// </summary>
    public static bool MayHideChange(KubeObject live, KafkaConnector connector, ConnectorView view) =>
        FindMasked(connector, view).Any()
        && (!ConnectorOutages.ReportsOnlyState(live) || ExternalReasons.IsOnlyObserved(live));

    /// <summary>Returns the names of the differing settings, sorted. Preserved settings never differ.</summary>
    internal static ImmutableArray<string> ChangedKeys(KafkaConnector connector, ConnectorView view)
    {
        var desired = Of(connector);
        // Other tools may omit this key, for which Kafka Connect has a default.
        var actual = view.Config.ContainsKey("tasks.max") ? view.Config : view.Config.Add("tasks.max", "1");
        return
        [
            .. desired
                .Keys.Union(actual.Keys, StringComparer.Ordinal)
                .Where(name => desired.GetValueOrDefault(name) != actual.GetValueOrDefault(name))
                .Where(name => !connector.Preserves(name))
                .Order(StringComparer.Ordinal),
        ];
    }

    private static IEnumerable<KeyValuePair<string, string>> FindMasked(KafkaConnector connector, ConnectorView view) =>
        connector.Policy.HasLimitedAccess
            ? Of(connector)
                .Where(setting =>
                    view.Config.TryGetValue(setting.Key, out var value) && MaskedValues.IsMask(setting.Key, value)
                )
            : [];
}

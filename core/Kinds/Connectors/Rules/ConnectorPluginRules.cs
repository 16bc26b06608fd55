using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Core.Kinds.Connectors.Rules;

/// <summary>CT-07: checks that the class of a connector is installed on the Connect workers.</summary>
internal static class ConnectorPluginRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaConnector>(
            "CT-07",
            Severity.Warn,
            "The connector class is installed on the Connect workers",
            "The connector cannot start until the workers have the plugin. With a misspelled class, it "
                + "never starts. The rule does not apply to an ExternalKafkaConnect.",
            CheckClassIsInstalled
        ),
    ];

    private static IEnumerable<Finding> CheckClassIsInstalled(KafkaConnector connector, RuleInput input)
    {
        var name = connector.Spec.Class;
        if (name.Length == 0 || input.Related.ConnectOf(connector) is not { } connect)
            yield break;
        var plugins = connect.InstalledConnectors().ToList();
        if (plugins.Count == 0 || plugins.Exists(plugin => plugin.MatchesName(name)))
            yield break;
        // Compare only the simple names, because package names are long and similar to each other.
        var nearest = WordSuggestion.FindClosest(
            ConnectorExtensions.SimpleName(name),
            plugins.Select(plugin => ConnectorExtensions.SimpleName(plugin.Class))
        );
        var suggestion = plugins.Find(plugin => ConnectorExtensions.SimpleName(plugin.Class) == nearest)
            is { } suggested
            ? $"; did you mean {Print.Value(suggested.Class)}?"
            : "";
        yield return Finding.NotFound(
            FieldPath.Spec.Field("class"),
            Print.Value(name),
            $"not installed on KafkaConnect {Print.Value(connect.Metadata.Name)}{suggestion}"
        );
    }
}

using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace GitOpsKafka.TestCluster;

/// <summary>The JSON model of a Grafana dashboard, and the PromQL in it. Not thread-safe.</summary>
public sealed partial class GrafanaDashboard(string json)
{
    /// <summary>The folder with the dashboards of this checkout.</summary>
    public static string Folder { get; } = Path.Combine(Checkout.Root, "manifests", "monitoring", "dashboards");

    /// <summary>The whole model.</summary>
    public JsonNode Model { get; } = JsonNode.Parse(json)!;

    /// <summary>The panels, without the rows.</summary>
    public IEnumerable<JsonNode> Panels => Items(Model["panels"]).Where(panel => (string?)panel["type"] != "row");

    /// <summary>The variables, in the order in which Grafana evaluates them.</summary>
    public IEnumerable<JsonNode> Variables => Items(Model["templating"]!["list"]);

    /// <summary>The queries of the panels, with the title of each panel.</summary>
    public IEnumerable<(string Title, string Query)> PanelQueries =>
        from panel in Panels
        from target in Items(panel["targets"])
        select (panel["title"]!.ToString(), target["expr"]!.ToString());

    /// <summary>The queries of the annotations, which have a result only during an event.</summary>
    public IEnumerable<string> AnnotationQueries =>
        Items(Model["annotations"]!["list"]).Select(annotation => annotation["expr"]!.ToString());

    /// <summary>The name of each query variable, with the selector and the label that provide its values.</summary>
    public IEnumerable<(string Name, string Selector, string Label)> VariableQueries =>
        from variable in Variables
        where (string?)variable["type"] == "query"
        let call = LabelValues().Match(variable["query"]!.ToString())
        select (variable["name"]!.ToString(), call.Groups[1].Value, call.Groups[2].Value);

    /// <summary>Replaces the variables in a query.</summary>
    /// <exception cref="KeyNotFoundException">The query uses a variable that has no value.</exception>
    public static string Interpolate(string query, IReadOnlyDictionary<string, string> values) =>
        Variable().Replace(query, match => values[match.Groups[1].Value]);

    private static IEnumerable<JsonNode> Items(JsonNode? array) => array!.AsArray().OfType<JsonNode>();

    [GeneratedRegex(@"^label_values\((.+), (\w+)\)$")]
    private static partial Regex LabelValues();

    [GeneratedRegex(@"\$(\w+)")]
    private static partial Regex Variable();
}

using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Cli.Demo.Api;

/// <summary>
/// Builds the tables of <c>kubectl get</c>. Pure. Source:
/// https://kubernetes.io/docs/reference/using-api/api-concepts/#receiving-resources-as-tables.
/// </summary>
internal static class DemoTables
{
    private static readonly PrinterColumn Name = new("Name", "string", ".metadata.name");
    private static readonly PrinterColumn Age = PrinterColumn.Common[^1];

    public static JsonObject Of(ResourceType type, IEnumerable<KubeObject> items, string version, DateTimeOffset now)
    {
        var columns = ColumnsOf(type).Insert(0, Name);
        var definitions = columns.Select(column => new JsonObject
        {
            ["name"] = column.Name,
            ["type"] = column.Type,
            ["format"] = column == Name ? "name" : "",
        });
        var rows = items.Select(item => new JsonObject
        {
            ["cells"] = new JsonArray([.. columns.Select(column => Cell(item, column, now))]),
            ["object"] = item.ToNode(),
        });
        return new JsonObject
        {
            ["apiVersion"] = "meta.k8s.io/v1",
            ["kind"] = "Table",
            ["metadata"] = new JsonObject { ["resourceVersion"] = version },
            ["columnDefinitions"] = new JsonArray([.. definitions]),
            ["rows"] = new JsonArray([.. rows]),
        };
    }

    private static ImmutableArray<PrinterColumn> ColumnsOf(ResourceType type) =>
        type.Plural switch
        {
            "pods" => [PrinterColumn.Common[0], new("Status", "string", ".status.phase"), Age],
            "statefulsets" => [.. PrinterColumn.ForStatelessPods, Age],
            "kafkaoperations" => OperationKind.Instance.Columns,
            "events" => [new("Reason", "string", ".reason"), Age, new("Message", "string", ".message")],
            _ => ResourceKinds.Find(type.Kind)?.Columns ?? [Age],
        };

    private static JsonNode? Cell(KubeObject item, PrinterColumn column, DateTimeOffset now)
    {
        // The only filter in a printer column selects a condition: .status.conditions[?(@.type=="Ready")].reason.
        if (column.JsonPath.Split('"') is [_, var type, var suffix])
        {
            var condition = item.At("status", "conditions").Items().Where(entry => entry.Text("type") == type);
            return condition.Select(entry => entry.Text(suffix.Split('.')[^1])).FirstOrDefault();
        }

        if (item.At(column.JsonPath[1..].Split('.')) is not { } value)
            return null;
        if (column.Type == "date")
            return FormatAge(now - value.GetDateTimeOffset());
        return JsonSerializer.SerializeToNode(value);
    }

    private static string FormatAge(TimeSpan age) =>
        age switch
        {
            { TotalMinutes: < 2 } => $"{(int)age.TotalSeconds}s",
            { TotalHours: < 3 } => $"{(int)age.TotalMinutes}m",
            { TotalDays: < 2 } => $"{(int)age.TotalHours}h",
            _ => $"{(int)age.TotalDays}d",
        };
}

using System.Runtime.CompilerServices;
using GitOpsKafka.Queries.Access;

namespace GitOpsKafka.Queries.Resources;

/// <summary>Lists the resources of any kind with the columns of <c>kubectl get</c>. Thread-safe.</summary>
public sealed class KindListQuery(LiveResources resources, ResourceKind kind)
    : ResourceListQuery<Resource, IReadOnlyDictionary<string, string>>(resources, kind.Name)
{
    /// <summary>A sort needs the values of every resource, so they are read once for each version of it.</summary>
    private static readonly ConditionalWeakTable<ResourceEntry, Dictionary<string, string>> Values = [];

    protected override IReadOnlyDictionary<
        string,
        Func<IReadOnlyDictionary<string, string>, IComparable?>
    > SortKeys { get; } = ColumnsOf(kind).ToDictionary(column => column.Name, SortKeyOf, StringComparer.Ordinal);

    /// <summary>Returns the printer columns of a kind, except those that every list shows.</summary>
    public static IEnumerable<PrinterColumn> ColumnsOf(ResourceKind kind)
    {
        var parentPath = $".spec.{ResourceKinds.Get(kind.Name).Parent?.Field}.name";
        return kind.Columns.Except(PrinterColumn.Common).Where(column => column.JsonPath != parentPath);
    }

    /// <summary>Returns the value of each of those columns. A missing value is empty.</summary>
    internal static IReadOnlyDictionary<string, string> ValuesOf(ResourceEntry entry) => Values.GetValue(entry, Read);

    protected override IReadOnlyDictionary<string, string> Describe(
        Viewer viewer,
        Resource resource,
        ResourceEntry entry
    ) => ValuesOf(entry);

    private static Dictionary<string, string> Read(ResourceEntry entry)
    {
        var values = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var column in ColumnsOf(ResourceKinds.Get(entry.Key.Kind)))
        {
            var value = ColumnPath.Read(entry.Live.Json, column.JsonPath);
            values[column.Name] = column.Type == "string" ? RedactedManifest.Value(column.Name, value) : value;
        }
        return values;
    }

    private static Func<IReadOnlyDictionary<string, string>, IComparable?> SortKeyOf(PrinterColumn column)
    {
        if (column.Type != "integer")
            return values => values[column.Name];
        return values =>
            long.TryParse(values[column.Name], CultureInfo.InvariantCulture, out var number) ? number : null;
    }
}

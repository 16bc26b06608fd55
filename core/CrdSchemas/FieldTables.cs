namespace GitOpsKafka.Core.CrdSchemas;

/// <summary>
/// Renders the fields of an object as Markdown tables. An object with many fields gets its own table, and objects with
/// identical fields share one. Each instance renders one page.
/// </summary>
internal sealed class FieldTables
{
    /// <summary>An object with at most this many fields is inlined in the table of its parent.</summary>
    private const int MaxInlineFields = 6;

    private readonly List<Table> _tables = [];

    /// <param name="path">The path of the object in a manifest, such as <c>spec</c>.</param>
    public static string Render(string path, SchemaNode.Object fields)
    {
        var tables = new FieldTables();
        tables.AddTable(path, fields);
        return string.Join('\n', tables._tables);
    }

    /// <summary>Adds the table for these fields, unless an identical table exists.</summary>
    /// <returns>The heading of the table.</returns>
    private string AddTable(string path, SchemaNode.Object fields)
    {
        var position = _tables.Count;
        var rows = string.Concat(Rows(fields, path, ""));
        if (_tables.Find(table => table.Rows == rows) is { } existing)
        {
            existing.OtherPaths.Add(path);
            return existing.Path;
        }

        // Insert the table before the tables of its nested objects.
        _tables.Insert(position, new Table(path, rows, []));
        return path;
    }

    /// <param name="prefix">The path from the table's object to the fields, such as <c>volumes[].</c></param>
    private IEnumerable<string> Rows(SchemaNode.Object fields, string path, string prefix) =>
        fields.Properties.SelectMany(field => Rows(field, path, prefix + field.Name));

    private IEnumerable<string> Rows(SchemaProperty field, string path, string name)
    {
        var (type, itemPath) = (DescribeType(field.Node), field.Node is SchemaNode.List ? $"{name}[]" : name);
        return NestedObject(field.Node) switch
        {
            null => [Row(field, name, type)],
            { } small when CountRows(small) <= MaxInlineFields => Rows(small, path, $"{itemPath}.")
                .Prepend(Row(field, name, type)),
            { } large => [Row(field, name, $"[{type}](#{Anchor(AddTable($"{path}.{itemPath}", large))})")],
        };
    }

    private static string Row(SchemaProperty field, string name, string type) =>
        $"| `{name}` | {type} | {DescribeDefault(field)} | {KindPages.EscapeCell(field.Description)} |\n";

    /// <summary>Returns the object schema of a field or of its list items, or null if neither is an object.</summary>
    private static SchemaNode.Object? NestedObject(SchemaNode node) =>
        node as SchemaNode.Object ?? (node as SchemaNode.List)?.Items as SchemaNode.Object;

    private static int CountRows(SchemaNode.Object fields) =>
        fields.Properties.Sum(field =>
            NestedObject(field.Node) is { } nested && CountRows(nested) is <= MaxInlineFields and var nestedRows
                ? 1 + nestedRows
                : 1
        );

    private static string DescribeType(SchemaNode node) =>
        node switch
        {
            SchemaNode.Text { Allowed.IsEmpty: true } text => $"a string{DescribeBounds(text.Length, "characters")}",
            SchemaNode.List list =>
                $"a list{DescribeBounds(list.Count, "entries")}{DescribeItems("entry", list.Items)}",
            SchemaNode.Map map => $"a map{DescribeBounds(map.Count, "entries")}{DescribeItems("value", map.Values)}",
            _ => SchemaMessages.Expected(node),
        };

    private static string DescribeBounds(Bounds bounds, string noun) =>
        bounds is { Min: { } min, Max: { } max } ? $" of {min} to {max} {noun}"
        : bounds == Bounds.None ? ""
        : $"{bounds} {noun}";

    private static string DescribeItems(string noun, SchemaNode item) =>
        item is SchemaNode.Object ? "" : $"; each {noun} is {SchemaMessages.Expected(item)}";

    /// <summary>
    /// An object default is not shown, because it only exists so that the defaults of its fields apply.
    /// </summary>
    private static string DescribeDefault(SchemaProperty field) =>
        field switch
        {
            { IsRequired: true } => "**required**",
            { Default: { ValueKind: not JsonValueKind.Object } value } =>
                $"`{(value.ValueKind == JsonValueKind.String ? value.GetString() : value.GetRawText())}`",
            _ => "",
        };

    /// <summary>Returns the anchor that GitHub and GitLab generate for a heading.</summary>
    private static string Anchor(string path) =>
        string.Concat(path.Where(char.IsAsciiLetterOrDigit)).ToLowerInvariant();

    /// <param name="OtherPaths">The paths of other objects with the same fields.</param>
    private sealed record Table(string Path, string Rows, List<string> OtherPaths)
    {
        public override string ToString() =>
            $"""
                ### `{Path}`

                {(
                    OtherPaths.Count == 0
                        ? ""
                        : $"The same fields apply to {string.Join(", ", OtherPaths.Select(other => $"`{other}`"))}.\n\n"
                )}| Field | Type | Default | Description |
                |---|---|---|---|
                {Rows}
                """;
    }
}

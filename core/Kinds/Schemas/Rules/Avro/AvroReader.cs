namespace GitOpsKafka.Core.Kinds.Schemas.Rules.Avro;

/// <summary>
/// Parses text into an <see cref="AvroSchema"/>. It rejects only what the Java implementation rejects, which
/// registries and most clients use. Source:
/// https://avro.apache.org/docs/1.12.0/specification/#schema-declaration.
/// </summary>
/// <remarks>The parser of Apache.Avro rejects valid schemas (decision 0037).</remarks>
internal sealed class AvroReader
{
    // The Java parser also accepts comments. The maximum depth limits the recursion.
    private static readonly JsonDocumentOptions JsonOptions = new()
    {
        CommentHandling = JsonCommentHandling.Skip,
        MaxDepth = 256,
    };

    private static readonly string[] PrimitiveNames =
    [
        "null",
        "boolean",
        "int",
        "long",
        "float",
        "double",
        "bytes",
        "string",
    ];

    private static readonly Dictionary<string, AvroType.Primitive> Primitives = PrimitiveNames.ToDictionary(
        name => name,
        name => new AvroType.Primitive(name),
        StringComparer.Ordinal
    );

    private readonly Dictionary<string, AvroType.Named> _types = new(StringComparer.Ordinal);
    private readonly List<(string Location, AvroType.Reference Reference)> _references = [];
    private readonly List<(string Location, AvroType Type, JsonElement Value)> _defaults = [];
    private readonly List<string> _problems = [];

    private AvroReader() { }

    public static AvroSchema Read(string text)
    {
        var reader = new AvroReader();
        try
        {
            return reader.BuildSchema(reader.ReadType(JsonElement.Parse(text, JsonOptions), "", ""));
        }
        catch (JsonException exception)
        {
            return InvalidSchema($"line {exception.LineNumber + 1}: is not valid JSON, or is nested too deeply");
        }
        catch (Exception exception) when (exception is ArgumentException or InvalidOperationException)
        {
            // System.Text.Json throws these exceptions for an unpaired surrogate, whether it is literal or escaped.
            return InvalidSchema("is not valid Unicode text");
        }
    }

    private static AvroSchema InvalidSchema(string problem) =>
        new(Primitives["null"], new Dictionary<string, AvroType.Named>(), [problem], []);

    private AvroSchema BuildSchema(AvroType root)
    {
        var schema = new AvroSchema(root, _types, [.. _problems], []);
        var defaults = new AvroDefaults(schema);
        return schema with
        {
            InvalidDefaults =
            [
                .. from entry in _defaults
                where _problems.Count == 0 && !defaults.Accepts(entry.Type, entry.Value)
                select WithLocation(
                    entry.Location,
                    $"the default is not of the type {entry.Type.Name}; correct or remove it"
                ),
            ],
            UndefinedNames =
            [
                .. _references
                    .Where(entry => schema.Resolve(entry.Reference) == entry.Reference)
                    .Select(entry =>
                        WithLocation(entry.Location, $"undefined name {Print.Value(entry.Reference.Name)}")
                    ),
            ],
        };
    }

    /// <summary>Reads a type declaration.</summary>
    /// <param name="enclosingNamespace">The enclosing namespace, or an empty string if there is none.</param>
    /// <param name="location">
    /// The field that has the type, such as <c>Order.total</c>. Empty for the top-level type.
    /// </param>
    private AvroType ReadType(JsonElement json, string enclosingNamespace, string location) =>
        json.ValueKind switch
        {
            JsonValueKind.String => ReadTypeName(json.GetString()!, enclosingNamespace, location),
            JsonValueKind.Array => new AvroType.Union([
                .. json.EnumerateArray().Select(branch => ReadType(branch, enclosingNamespace, location)),
            ]),
            JsonValueKind.Object => json.TryGetProperty("type", out var type)
                ? ReadType(json, type, enclosingNamespace, location)
                : AddProblem(location, "has no type"),
            _ => AddProblem(location, "must be a name, a list or an object"),
        };

    private AvroType ReadType(JsonElement json, JsonElement type, string enclosingNamespace, string location) =>
        (type.ValueKind == JsonValueKind.String ? type.GetString() : null) switch
        {
            null => ReadType(type, enclosingNamespace, location),
            "array" => ReadCollection("array", "items", json, enclosingNamespace, location),
            "map" => ReadCollection("map", "values", json, enclosingNamespace, location),
            "record" or "error" => ReadNamedType(json, enclosingNamespace, location, ReadRecord),
            "enum" => ReadNamedType(json, enclosingNamespace, location, ReadEnum),
            "fixed" => ReadNamedType(json, enclosingNamespace, location, ReadFixed),
            { } name => ReadTypeName(name, enclosingNamespace, location),
        };

    private AvroType ReadTypeName(string name, string enclosingNamespace, string location)
    {
        if (Primitives.TryGetValue(name, out var primitive))
            return primitive;
        var reference = new AvroType.Reference(name, [FullName(name, enclosingNamespace), name]);
        _references.Add((location, reference));
        return reference;
    }

    private AvroType ReadCollection(
        string name,
        string field,
        JsonElement json,
        string enclosingNamespace,
        string location
    ) =>
        json.TryGetProperty(field, out var items)
            ? new AvroType.Collection(name, ReadType(items, enclosingNamespace, location))
            : AddProblem(location, $"is of type {name} and has no {field}");

    private AvroType ReadNamedType(
        JsonElement json,
        string enclosingNamespace,
        string location,
        Func<JsonElement, string, ImmutableArray<string>, AvroType.Named> read
    )
    {
        if (json.Text("name") is not { } name || !IsValidName(name[(name.LastIndexOf('.') + 1)..]))
            return AddProblem(
                location,
                "has a type whose name is missing or invalid; use letters, digits and underscores"
            );
        var type = read(
            json,
            FullName(name, json.Text("namespace") ?? enclosingNamespace),
            GetStrings(json, "aliases")
        );
        if (!_types.TryAdd(type.Name, type))
            AddProblem(location, $"defines {Print.Value(type.Name)} more than once");
        return type;
    }

    private AvroType.Record ReadRecord(JsonElement json, string name, ImmutableArray<string> aliases)
    {
        if (!json.TryGetProperty("fields", out var fields) || fields.ValueKind != JsonValueKind.Array)
            AddProblem(name, "has no fields");
        var record = new AvroType.Record(
            name,
            aliases,
            fields.ValueKind == JsonValueKind.Array
                ? [.. fields.EnumerateArray().Select(field => ReadField(field, name))]
                : []
        );
        foreach (
            var duplicate in record
                .Fields.GroupBy(field => field.Name, StringComparer.Ordinal)
                .Where(group => group.Skip(1).Any())
        )
            AddProblem(name, $"has field {Print.Value(duplicate.Key)} more than once");
        return record;
    }

    private AvroField ReadField(JsonElement json, string record)
    {
        if (json.ValueKind != JsonValueKind.Object || json.Text("name") is not { } name || !IsValidName(name))
            return new AvroField(
                "",
                [],
                AddProblem(record, "has a field whose name is missing or invalid; use letters, digits and underscores"),
                HasDefault: false
            );
        var location = $"{record[(record.LastIndexOf('.') + 1)..]}.{name}";
        var type = json.TryGetProperty("type", out var found)
            ? ReadType(found, record[..Math.Max(record.LastIndexOf('.'), 0)], location)
            : AddProblem(location, "has no type");
        var hasDefault = json.TryGetProperty("default", out var value);
        if (hasDefault)
            _defaults.Add((location, type, value));
        return new AvroField(name, GetStrings(json, "aliases"), type, hasDefault);
    }

    private AvroType.Enumeration ReadEnum(JsonElement json, string name, ImmutableArray<string> aliases)
    {
        if (!json.TryGetProperty("symbols", out var symbols) || symbols.ValueKind != JsonValueKind.Array)
            AddProblem(name, "has no symbols");
        var names = GetStrings(json, "symbols");
        if (json.Text("default") is { } fallback && !names.Contains(fallback, StringComparer.Ordinal))
            AddProblem(name, "has a default that is not one of its symbols");
        return new AvroType.Enumeration(name, aliases, names, json.TryGetProperty("default", out _));
    }

    private AvroType.Fixed ReadFixed(JsonElement json, string name, ImmutableArray<string> aliases)
    {
        if (
            json.TryGetProperty("size", out var size)
            && size.ValueKind == JsonValueKind.Number
            && size.TryGetInt32(out var bytes)
        )
            return new AvroType.Fixed(name, aliases, bytes);
        AddProblem(name, "has no size");
        return new AvroType.Fixed(name, aliases, 0);
    }

    private AvroType.Primitive AddProblem(string location, string problem)
    {
        _problems.Add(WithLocation(location, problem));
        return Primitives["null"];
    }

    private static string FullName(string name, string enclosingNamespace) =>
        name.Contains('.') || enclosingNamespace.Length == 0 ? name : $"{enclosingNamespace}.{name}";

    private static string WithLocation(string location, string problem) =>
        location.Length == 0 ? problem : $"{Print.Value(location)}: {problem}";

    private static ImmutableArray<string> GetStrings(JsonElement json, string field) =>
        json.TryGetProperty(field, out var values) && values.ValueKind == JsonValueKind.Array
            ?
            [
                .. values
                    .EnumerateArray()
                    .Where(value => value.ValueKind == JsonValueKind.String)
                    .Select(value => value.GetString()!),
            ]
            : [];

    private static bool IsValidName(string name) =>
        name.Length > 0
        && !char.IsDigit(name[0])
        && name.All(character => character == '_' || char.IsLetterOrDigit(character));
}

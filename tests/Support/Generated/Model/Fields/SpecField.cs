using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>
/// The spec of a kind, or one field below it, as the CRD describes it. In a manifest, the path of a field continues in
/// the first item of each list. Immutable.
/// </summary>
internal sealed partial class SpecField
{
    public SpecField(string kind, SpecField? parent, string name, JsonNode schema, bool isRequired)
    {
        Kind = kind;
        Parent = parent;
        Name = name;
        Schema = schema;
        IsRequiredByCrd = isRequired;
        Shape = ShapeOf(schema);
        Path = parent is null ? name : $"{parent.Path}{(parent.Shape == FieldShape.ObjectList ? "[]" : "")}.{name}";
        Id = parent is null ? kind : $"{parent.Id}.{name}";
        Default = Shape == FieldShape.Scalar ? schema["default"] ?? DescribedDefault() : null;

        var container = Shape == FieldShape.ObjectList ? schema["items"]! : schema;
        var required = container["required"].Strings().ToList();
        Children =
        [
            .. (container["properties"]?.AsObject() ?? []).Select(child => new SpecField(
                kind,
                this,
                child.Key,
                child.Value!,
                required.Contains(child.Key)
            )),
        ];
    }

    public string Kind { get; }

    /// <summary>The enclosing field, or null for the spec.</summary>
    public SpecField? Parent { get; }

    public string Name { get; }

    /// <summary>The path in a manifest, such as <c>spec.listeners[].port</c>.</summary>
    public string Path { get; }

    /// <summary>The name in data files and reports, such as <c>KafkaCluster.listeners.port</c>.</summary>
    public string Id { get; }

    public JsonNode Schema { get; }

    public FieldShape Shape { get; }

    public bool IsRequiredByCrd { get; }

    /// <summary>
    /// Includes the fields that only a rule requires, so that a live resource without them stays valid. It also includes
    /// the number of brokers, which keeps its value when it is removed, so no fresh installation has the same result.
    /// </summary>
    public bool IsRequired =>
        IsRequiredByCrd
        || Description.StartsWith("Required. ", StringComparison.Ordinal)
        || Path.EndsWith(".brokers.replicas", StringComparison.Ordinal);

    /// <summary>The value that an absent scalar stands for, or null if there is none.</summary>
    public JsonNode? Default { get; }

    public ImmutableArray<SpecField> Children { get; }

    public string Description => (string?)Schema["description"] ?? "";

    /// <summary>Whether the schema lists all values of the field.</summary>
    public bool IsChoice => Schema["enum"] is not null || (string?)Schema["type"] == "boolean";

    /// <summary>The enclosing fields, from the spec inward.</summary>
    public IEnumerable<SpecField> Ancestors => Parent is null ? [] : Parent.Ancestors.Append(Parent);

    public IEnumerable<SpecField> Descendants => Children.SelectMany(child => child.Descendants.Prepend(child));

    public SpecField? Child(string name) => Children.FirstOrDefault(child => child.Name == name);

    /// <summary>Returns the value of the field in a manifest, or null if the field is absent.</summary>
    public JsonNode? Read(JsonObject manifest) => (Parent is null ? manifest : Parent.ReadContainer(manifest))?[Name];

    /// <summary>Sets the field in a manifest and adds the missing ancestors, or removes it for null.</summary>
    public void Write(JsonObject manifest, JsonNode? value)
    {
        if (value is null)
            Parent!.ReadContainer(manifest)?.Remove(Name);
        else
            (Parent?.CreateContainer(manifest) ?? manifest)[Name] = value.DeepClone();
    }

    /// <summary>Returns whether two values, of which null is the absent one, request the same state.</summary>
    public bool MeansTheSame(JsonNode? left, JsonNode? right) => JsonNode.DeepEquals(left ?? Default, right ?? Default);

    public override string ToString() => Id;

    /// <summary>Returns the object that has the children of the field, or null if there is none.</summary>
    public JsonObject? ReadContainer(JsonObject manifest)
    {
        var value = Read(manifest);
        return (value is JsonArray items ? items.FirstOrDefault() : value) as JsonObject;
    }

    private JsonObject CreateContainer(JsonObject manifest)
    {
        if (ReadContainer(manifest) is null)
            Write(manifest, Shape == FieldShape.ObjectList ? new JsonArray(new JsonObject()) : new JsonObject());
        return ReadContainer(manifest)!;
    }

    private static FieldShape ShapeOf(JsonNode schema) =>
        (string?)schema["type"] switch
        {
            "object" => schema["properties"] is null ? FieldShape.Map : FieldShape.Object,
            "array" => schema["items"]!["properties"] is null ? FieldShape.List : FieldShape.ObjectList,
            _ => FieldShape.Scalar,
        };

    /// <summary>Many defaults are only in the description, so that the API server does not store them.</summary>
    private JsonNode? DescribedDefault()
    {
        var text = DefaultSentence().Match(Description).Groups[1].Value;
        return (string?)Schema["type"] switch
        {
            "boolean" when !Description.Contains("Defaults to true", StringComparison.Ordinal) => false,
            "boolean" when text == "true" => true,
            "integer" when long.TryParse(text, out var number) => number,
            "string" when Schema["enum"].Strings().Contains(text) => text,
            _ => null,
        };
    }

    [GeneratedRegex(@"Defaults to (?<value>\w+)\.( |$)", RegexOptions.ExplicitCapture)]
    private static partial Regex DefaultSentence();
}

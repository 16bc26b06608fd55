namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>An entry of Data/hints.yaml or Data/conventions.yaml, which describe its parts. Immutable.</summary>
internal sealed record FieldHint(
    FieldPattern Fields,
    ImmutableArray<JsonNode> Values,
    ImmutableArray<KeyValuePair<string, JsonNode?>> Preconditions,
    ImmutableArray<string> Baselines,
    bool IsOneWay
)
{
    public static ImmutableArray<FieldHint> Hints { get; } = Read("hints.yaml");

    public static ImmutableArray<FieldHint> Conventions { get; } = Read("conventions.yaml");

    /// <summary>Writes the preconditions into the manifest in which the field is edited.</summary>
    public void Prepare(JsonObject manifest, SpecField field)
    {
        foreach (var (path, value) in Preconditions)
            Resolve(field, path).Write(manifest, value);
    }

    /// <summary>One leading dot stands for the parent of the field, and each further dot for its parent.</summary>
    private SpecField Resolve(SpecField field, string path)
    {
        var names = path.TrimStart('.');
        var ancestors = field.Ancestors.ToList();
        var start = names.Length == path.Length ? ancestors[0] : ancestors[^(path.Length - names.Length)];
        return names
            .Split('.')
            .Aggregate(start, (parent, name) =>
                parent.Child(name)
                ?? throw new InvalidDataException($"The hint for {Fields} sets the unknown field {parent}.{name}.")
            );
    }

    private static ImmutableArray<FieldHint> Read(string file) =>
        [
            .. YamlFiles
                .ReadData(file)
                .AsArray()
                .Select(entry => new FieldHint(
                    new FieldPattern((string)entry!["fields"]!),
                    [.. entry["values"]?.AsArray().OfType<JsonNode>() ?? []],
                    [.. entry["with"]?.AsObject() ?? []],
                    [.. entry["baselines"].Strings()],
                    (bool?)entry["oneWay"] ?? false
                )),
        ];
}

namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>
/// Proposes the values of a field. They satisfy its schema, but a rule may still reject them. Thread-safe.
/// </summary>
internal sealed class FieldValues(ImmutableArray<FieldHint> hints)
{
    private static readonly Dictionary<string, JsonObject> Examples = YamlFiles
        .ReadFolder("docs/examples")
        .ToDictionary(example => (string)example["kind"]!, example => example.AsObject());

    private readonly ConcurrentDictionary<SpecField, ImmutableArray<FieldHint>> _hints = [];
    private readonly ConcurrentDictionary<SpecField, ImmutableArray<JsonNode>> _conventions = [];

    public static FieldValues Default { get; } = new(FieldHint.Hints);

    /// <summary>Returns the hints that match a field, in the order of their file.</summary>
    public ImmutableArray<FieldHint> HintsOf(SpecField field) =>
        _hints.GetOrAdd(field, key => [.. hints.Where(hint => hint.Fields.Matches(key))]);

    /// <summary>Returns the values that a hint prescribes, or none.</summary>
    public ImmutableArray<JsonNode> HintedValuesOf(SpecField field) =>
        HintsOf(field).LastOrDefault(hint => !hint.Values.IsEmpty)?.Values ?? [];

    /// <summary>Returns distinct values that mean something other than the current value, the best one first.</summary>
    /// <param name="current">Null if the field is absent.</param>
    public IEnumerable<JsonNode> Of(SpecField field, JsonNode? current)
    {
        var hinted = HintedValuesOf(field);
        var values = hinted.IsEmpty
            ? _conventions.GetOrAdd(field, ConventionalValues).Concat(Derive(field, current)).Select(ToTestHosts)
            : hinted;
        return values
            .Where(value => ScalarValues.Fits(field.Schema, value) && !field.MeansTheSame(value, current))
            .DistinctBy(value => value.ToJsonString());
    }

    /// <summary>
    /// Adds to a manifest what a field needs in order to be valid and to have an effect: the preconditions of its
    /// hints, the required fields of its ancestors, and <c>enabled: true</c> in an ancestor that is off by default.
    /// </summary>
    public void Prepare(JsonObject manifest, SpecField field)
    {
        foreach (var hint in HintsOf(field))
            hint.Prepare(manifest, field);
        foreach (var sibling in field.Ancestors.SelectMany(ancestor => ancestor.Children))
        {
            var isSwitch = sibling is { Name: "enabled", Default: { } enabled } && !(bool)enabled && sibling != field;
            if ((sibling.IsRequired || isSwitch) && sibling.Read(manifest) is null)
                sibling.Write(manifest, RequiredValue(sibling, variant: 0));
        }
    }

    /// <summary>The last convention that matches and has values of the right type is the most specific one.</summary>
    private static ImmutableArray<JsonNode> ConventionalValues(SpecField field) =>
        FieldHint
            .Conventions.LastOrDefault(convention =>
                convention.Fields.Matches(field) && ScalarValues.Fits(field.Schema, convention.Values[0])
            )
            ?.Values
        ?? [];

    private IEnumerable<JsonNode> Derive(SpecField field, JsonNode? current) =>
        field.Shape switch
        {
            FieldShape.Scalar => Scalars(field, current),
            FieldShape.Object => Objects(field, current?.AsObject()),
            FieldShape.ObjectList => Lists(current, Objects(field, current: null)),
            FieldShape.List => Lists(current, Items(field)),
            _ => Maps(field.Schema["additionalProperties"]),
        };

    private static IEnumerable<JsonNode> Scalars(SpecField field, JsonNode? current)
    {
        var derived = ScalarValues.Of(field.Schema, field.Description, current ?? field.Default);
        var example = Examples.TryGetValue(field.Kind, out var manifest) ? field.Read(manifest) : null;
        // A step from the current amount is more likely to be valid than the amount of another installation.
        return example is null ? derived
            : current is null ? derived.Prepend(example)
            : derived.Append(example);
    }

    private static IEnumerable<JsonNode> Items(SpecField field)
    {
        var schema = field.Schema["items"]!;
        return (string?)schema["type"] == "object" ? Maps(null) : ScalarValues.Of(schema, field.Description, null);
    }

    /// <summary>Returns an object with only the required fields, and then objects that differ in one field.</summary>
    private IEnumerable<JsonNode> Objects(SpecField field, JsonObject? current)
    {
        var start = current ?? RequiredFields(field, variant: 0);
        if (current is null && start.Count > 0)
        {
            yield return start;
            yield return RequiredFields(field, variant: 1);
        }

        foreach (var child in field.Children)
        {
            foreach (var value in Of(child, start[child.Name]).Take(2))
            {
                var changed = start.DeepClone();
                changed[child.Name] = value.DeepClone();
                yield return changed;
            }
        }
    }

    /// <summary>Returns the current list with one more item, and then lists that have only that item.</summary>
    private static IEnumerable<JsonNode> Lists(JsonNode? current, IEnumerable<JsonNode> items)
    {
        var kept = current?.AsArray().OfType<JsonNode>().ToList() ?? [];
        var added = items.Where(item => !kept.Exists(other => JsonNode.DeepEquals(other, item)));
        return added
            .Select(kept.Append)
            .Concat(added.Select(item => Enumerable.Repeat(item, 1)))
            .Select(list => new JsonArray([.. list.Select(item => item.DeepClone())]));
    }

    private static IEnumerable<JsonNode> Maps(JsonNode? valueSchema)
    {
        var schema = valueSchema as JsonObject ?? [];
        var values = ScalarValues.Of(schema, "", null).Where(value => ScalarValues.Fits(schema, value)).ToList();
        yield return new JsonObject { ["team"] = values[0].DeepClone(), ["tier"] = values[0].DeepClone() };
        yield return new JsonObject
        {
            ["team"] = values[1 % values.Count].DeepClone(),
            ["zone"] = values[0].DeepClone(),
        };
    }

    private JsonObject RequiredFields(SpecField field, int variant) =>
        new(
            field
                .Children.Where(child => child.IsRequired)
                .Select(child => KeyValuePair.Create(child.Name, RequiredValue(child, variant)?.DeepClone()))
        );

    private JsonNode? RequiredValue(SpecField field, int variant) =>
        Of(field, current: null).Take(variant + 1).LastOrDefault();

    /// <summary>The manual uses example.com, which resolves. No server has a name under .test.</summary>
    private static JsonNode ToTestHosts(JsonNode value) =>
        JsonNode.Parse(value.ToJsonString().Replace(".example.com", ".test", StringComparison.Ordinal))!;
}

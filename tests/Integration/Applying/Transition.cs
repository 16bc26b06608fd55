using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Worker.Runner.Applying;
using Xunit.Sdk;

namespace GitOpsKafka.Tests.Integration.Applying;

/// <summary>Two values of a spec or a status, in which one field is full and reduced.</summary>
internal sealed record Transition(ResourceKind Kind, string[] Path, string Change, JsonNode Full, JsonNode Reduced)
{
    /// <summary>Whether the field is a map, a list or an object.</summary>
    public bool IsContainer { get; private init; }

    /// <summary>Whether the object that contains the field has its other optional fields.</summary>
    public bool HasSiblings { get; private init; }

    /// <summary>Omits, empties and shortens every field of a schema, as far as the schema allows.</summary>
    public static IEnumerable<Transition> AllOf(ResourceKind kind, SchemaNode schema) =>
        from field in FieldsOf(schema, [])
        let full = SchemaValues.Full(field.Property.Node)
        from reduction in ReductionsOf(field.Property, full)
        from hasSiblings in (bool[])[false, true]
        let reduced = SchemaValues.With(schema, field.Path, reduction.Value, hasSiblings)
        where SchemaCheck.Check(schema, JsonSerializer.SerializeToElement(reduced)).IsEmpty
        select new Transition(
            kind,
            field.Path,
            reduction.Change,
            SchemaValues.With(schema, field.Path, full, hasSiblings),
            reduced
        )
        {
            IsContainer = full is JsonObject or JsonArray,
            HasSiblings = hasSiblings,
        };

    /// <summary>Runs a check for each transition and its index, and returns a description of each failure.</summary>
    public static async Task<List<string>> FindFailuresAsync(
        IReadOnlyList<Transition> transitions,
        Func<Transition, int, Task> check
    )
    {
        Assert.NotEmpty(transitions);
        var failures = new ConcurrentBag<string>();
        await Parallel.ForAsync(
            0,
            transitions.Count,
            new ParallelOptions { MaxDegreeOfParallelism = 4 },
            async (index, _) =>
            {
                try
                {
                    await check(transitions[index], index);
                }
                catch (Exception failure)
                    when (failure is XunitException or KubernetesApiException or AdmissionDeniedException)
                {
                    failures.Add($"{transitions[index]}: {failure.Message}");
                }
            }
        );
        return [.. failures.Order(StringComparer.Ordinal)];
    }

    public static KubeObject ResourceOf(ResourceKind kind, string name, JsonNode spec) =>
        KubeObject.Of(
            kind.Type,
            new JsonObject
            {
                ["apiVersion"] = kind.Type.ApiVersion,
                ["kind"] = kind.Type.Kind,
                ["metadata"] = new JsonObject { ["name"] = name, ["namespace"] = "default" },
                ["spec"] = spec.DeepClone(),
            }
        );

    public override string ToString() =>
        $"{Kind.Name} {string.Join('.', Path)} {Change}{(HasSiblings ? " beside other fields" : "")}";

    private static IEnumerable<(string[] Path, SchemaProperty Property)> FieldsOf(SchemaNode schema, string[] path) =>
        schema switch
        {
            SchemaNode.Object fields => fields.Properties.SelectMany(field => FieldsFrom(field, [.. path, field.Name])),
            SchemaNode.List list => FieldsOf(list.Items, path),
            SchemaNode.Map map => FieldsOf(map.Values, path),
            _ => [],
        };

    private static IEnumerable<(string[] Path, SchemaProperty Property)> FieldsFrom(
        SchemaProperty field,
        string[] path
    ) => FieldsOf(field.Node, path).Prepend((path, field));

    private static IEnumerable<(string Change, JsonNode? Value)> ReductionsOf(SchemaProperty field, JsonNode full)
    {
        if (!field.IsRequired)
            yield return ("omitted", null);
        var minimal = SchemaValues.Minimal(field.Node);
        if (!JsonNode.DeepEquals(minimal, full))
            yield return ("emptied", minimal);
        if (full is JsonArray { Count: > 1 } items)
            yield return ("shortened", new JsonArray(items[0]!.DeepClone()));
    }
}

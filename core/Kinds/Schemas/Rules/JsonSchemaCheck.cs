using Json.Schema;

namespace GitOpsKafka.Core.Kinds.Schemas.Rules;

/// <summary>
/// Validates a JSON Schema against a meta-schema that JsonSchema.Net embeds. The user's schema is only data, so no
/// <c>$ref</c> or <c>$schema</c> is ever fetched. The library is loaded at the first call. Pure; thread-safe.
/// </summary>
internal static class JsonSchemaCheck
{
    /// <summary>The library keeps kilobytes of results for each subschema, and the webhook has little memory.</summary>
    private const int MaxValues = 5_000;

    // The default depth of 64 is too low, because each nested object takes two JSON levels in a JSON Schema.
    private static readonly JsonDocumentOptions JsonOptions = new() { MaxDepth = 256 };

    /// <summary>The library resolves the references of its shared meta-schemas during the first evaluations.</summary>
    private static readonly Lock Evaluating = new();

    public static IEnumerable<SchemaProblem> FindProblems(string text)
    {
        if (TryParse(text) is not { ValueKind: JsonValueKind.Object or JsonValueKind.True or JsonValueKind.False } root)
            return [new SchemaProblem("must be a JSON object, true or false")];
        try
        {
            return root.ValueKind == JsonValueKind.Object ? Check(root) : [];
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            // The library throws several types for input such as a repeated key or a number beyond its range.
            return [SchemaProblem.Unchecked(Print.Value(failure.Message))];
        }
    }

    private static List<SchemaProblem> Check(JsonElement root)
    {
        var dialect = root.TryGetProperty("$schema", out var uri) ? uri.ToString() : "";
        if (Names("draft-03"))
            return [SchemaProblem.Unchecked("it uses draft 3")];
        if (CountValues(root) > MaxValues)
            return [SchemaProblem.Unchecked($"it has more than {MaxValues} values")];
        var metaSchema = MetaSchemas.Draft7;
        if (Names("2020-12"))
            metaSchema = MetaSchemas.Draft202012;
        else if (Names("2019-09"))
            metaSchema = MetaSchemas.Draft201909;
        else if (Names("draft-06") || Names("draft-04"))
            metaSchema = MetaSchemas.Draft6;

        var faults = Evaluate(metaSchema, root);
        // The library lacks draft 4, in which exclusiveMinimum and exclusiveMaximum are booleans.
        if (Names("draft-04"))
            faults.RemoveAll(fault => fault.Path.Split('/')[^1] is "exclusiveMinimum" or "exclusiveMaximum");
        // Karapace validates with draft 7 and other registries with the declared draft, so either may accept a fault.
        var inDraft7 = metaSchema == MetaSchemas.Draft7 ? faults : Evaluate(MetaSchemas.Draft7, root);
        var rejected = inDraft7
            .Select(fault => fault.Path)
            .Intersect(faults.Select(fault => fault.Path), StringComparer.Ordinal)
            .ToHashSet(StringComparer.Ordinal);
        var forKarapace = inDraft7.Select(fault =>
            fault with
            {
                Message = $"{fault.Message} in draft 7, which Karapace uses",
            }
        );
        return
        [
            .. faults
                .UnionBy(forKarapace, fault => fault.Path)
                .Select(fault => new SchemaProblem(
                    $"{Print.Value(fault.Path)}: {fault.Message}",
                    IsWarning: !rejected.Contains(fault.Path)
                )),
        ];

        bool Names(string draft) => dialect.Contains(draft, StringComparison.Ordinal);
    }

    private static List<Fault> Evaluate(JsonSchema metaSchema, JsonElement root)
    {
        lock (Evaluating)
        {
            var results = metaSchema.Evaluate(root, new EvaluationOptions { OutputFormat = OutputFormat.Hierarchical });
            // Registries do not check formats, and each has its own syntax for regular expressions.
            return [.. FaultsOf(results).Where(fault => fault.Keyword != "format").DistinctBy(fault => fault.Path)];
        }
    }

    /// <summary>Returns the innermost faults. Of failed alternatives, the one that matched furthest counts.</summary>
    private static List<Fault> FaultsOf(EvaluationResults result)
    {
        if (result.IsValid)
            return [];
        var path = result.InstanceLocation.ToString();
        var faults = (result.Details ?? []).SelectMany(FaultsOf).ToList();
        if (faults.Exists(fault => fault.Path != path))
            faults.RemoveAll(fault => fault.Path == path);
        if (faults.Count > 0 || result.Errors is null)
            return faults;
        // The list of types is the only enum in a meta-schema.
        const string Types =
            "must be array, boolean, integer, null, number, object or string, or a list of distinct types";
        return
        [
            .. result.Errors.Select(error => new Fault(path, error.Key, error.Key == "enum" ? Types : error.Value)),
        ];
    }

    private static int CountValues(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Object => 1 + value.EnumerateObject().Sum(property => CountValues(property.Value)),
            JsonValueKind.Array => 1 + value.EnumerateArray().Sum(CountValues),
            _ => 1,
        };

    private static JsonElement? TryParse(string text)
    {
        try
        {
            return JsonElement.Parse(text, JsonOptions);
        }
        catch (Exception exception) when (exception is JsonException or ArgumentException)
        {
            return null;
        }
    }

    private sealed record Fault(string Path, string Keyword, string Message);
}

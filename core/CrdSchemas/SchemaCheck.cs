namespace GitOpsKafka.Core.CrdSchemas;

/// <summary>
/// Validates a value against its schema and reports all violations. JSON without violations can be deserialized to its
/// C# type.
/// </summary>
public sealed class SchemaCheck
{
    /// <summary>The maximum number of known fields to list when an unknown field resembles none of them.</summary>
    private const int MaxListedFields = 16;

    /// <summary>The remedies for unknown fields that are not typos, because users know them from elsewhere.</summary>
    private static readonly Dictionary<string, string> Remedies = new(StringComparer.Ordinal)
    {
        ["acknowledgeDataLoss"] = "remove it, because every change that destroys records now needs an approval",
        ["cors"] = "remove it, because a REST proxy allows requests from all origins, without cookies",
        ["maxInstances"] = "remove it, because a REST proxy cannot limit the number of consumer instances",
    };

    private readonly ImmutableArray<Violation>.Builder _violations = ImmutableArray.CreateBuilder<Violation>();

    /// <summary>The steps from the root to the current value.</summary>
    private readonly List<FieldStep> _steps = [];

    private SchemaCheck() { }

    /// <summary>The path is built on demand, because few values have a violation.</summary>
    private FieldPath CurrentPath => _steps.Aggregate(FieldPath.Root, (path, step) => path.Append(step));

    /// <summary>
    /// Returns all violations in document order, each with an id from <see cref="SchemaRules"/>. Empty if the value is
    /// valid.
    /// </summary>
    /// <param name="json">The value. It must not have duplicate properties.</param>
    public static ImmutableArray<Violation> Check(SchemaNode schema, JsonElement json)
    {
        var check = new SchemaCheck();
        check.Visit(schema, json);
        return check._violations.ToImmutable();
    }

    private void Visit(SchemaNode schema, JsonElement json)
    {
        switch (schema)
        {
            case SchemaNode.Any:
            case SchemaNode.FreeForm when json.ValueKind == JsonValueKind.Object:
                break;
            case SchemaNode.Forbidden forbidden:
                Add(SchemaRules.ForbiddenField, Finding.Forbidden(CurrentPath, forbidden.Reason));
                break;
            case SchemaNode.Object fields when json.ValueKind == JsonValueKind.Object:
                VisitObject(fields, json);
                break;
            case SchemaNode.Map map when json.ValueKind == JsonValueKind.Object:
                VisitMap(map, json);
                break;
            case SchemaNode.List list when json.ValueKind == JsonValueKind.Array:
                VisitList(list, json);
                break;
            default:
                if (ScalarCheck.Check(schema, json) is { } violation)
                    Add(IsNumberInEnvironment(json) ? Redacted(violation) : violation);
                break;
        }
    }

    private void Visit(FieldStep step, SchemaNode schema, JsonElement json)
    {
        _steps.Add(step);
        Visit(schema, json);
        _steps.RemoveAt(_steps.Count - 1);
    }

    private void VisitObject(SchemaNode.Object schema, JsonElement json)
    {
        foreach (var field in json.EnumerateObject())
        {
            if (schema.Find(field.Name) is { } known)
                Visit(known.Step, known.Node, field.Value);
            else
                Add(
                    SchemaRules.UnknownField,
                    Finding.Forbidden(CurrentPath.Field(field.Name), DescribeUnknownField(schema, field.Name))
                );
        }

        foreach (var property in schema.Properties)
        {
            if (property.IsRequired && !json.TryGetProperty(property.Name, out _))
                Add(
                    SchemaRules.Required,
                    Finding.Required(
                        CurrentPath.Field(property.Name),
                        $"set it to {SchemaMessages.Expected(property.Node)}"
                    )
                );
        }
    }

    private static string DescribeUnknownField(SchemaNode.Object schema, string name)
    {
        if (Remedies.TryGetValue(name, out var remedy))
            return $"unknown field {SchemaMessages.Quote(name)}; {remedy}";
        var known = schema
            .Properties.Where(property => property.Node is not SchemaNode.Forbidden)
            .Select(property => property.Name)
            .ToArray();
        return $"unknown field {SchemaMessages.Quote(name)}; "
            + (
                WordSuggestion.FindClosest(name, known) is { } suggestion
                    ? $"did you mean \"{suggestion}\"?"
                    : "known fields are "
                        + $"{string.Join(", ", known.Take(MaxListedFields))}{(known.Length > MaxListedFields ? ", …" : "")}"
            );
    }

    private void VisitMap(SchemaNode.Map schema, JsonElement json)
    {
        CheckCount(schema.Count, json.GetPropertyCount());
        foreach (var entry in json.EnumerateObject())
        {
            var name = entry.Name;
            if (schema.Keys is { } keys && !keys.IsMatch(name))
                Add(SchemaRules.Pattern, Finding.Invalid(CurrentPath.Key(name), SchemaMessages.Quote(name), keys.Hint));
            Visit(new FieldStep.Key(name), schema.Values, entry.Value);
        }
    }

    private void VisitList(SchemaNode.List schema, JsonElement json)
    {
        CheckCount(schema.Count, json.GetArrayLength());
        var keys = new HashSet<string>(StringComparer.Ordinal);
        var index = 0;
        foreach (var item in json.EnumerateArray())
        {
            Visit(new FieldStep.Index(index), schema.Items, item);
            if (schema.Key is { } key && item.At(key) is { } value && !keys.Add(value.ToString()))
                Add(
                    SchemaRules.DuplicateItem,
                    Finding.Duplicate(
                        CurrentPath.Index(index).Field(key),
                        SchemaMessages.Found(value),
                        $"each entry of {CurrentPath} needs its own {key}"
                    )
                );
            index++;
        }
    }

    private void CheckCount(Bounds bounds, int count)
    {
        if (count > bounds.Max)
            Add(
                SchemaRules.Length,
                new Finding(CurrentPath, FieldErrorType.TooMany, $"{count}", $"must have at most {Entries(bounds.Max)}")
            );
        else if (count < bounds.Min)
            Add(
                SchemaRules.Length,
                Finding.Invalid(CurrentPath, Entries(count), $"must have at least {Entries(bounds.Min)}")
            );
    }

    private static string Entries(decimal? count) => count == 1 ? $"{count} entry" : $"{count} entries";

    /// <summary>The value of an environment variable may be a password.</summary>
    private bool IsNumberInEnvironment(JsonElement json) =>
        json.ValueKind == JsonValueKind.Number
        && _steps is [.., FieldStep.Field { Name: "extraEnv" }, _, FieldStep.Field { Name: "value" }];

    private static Violation Redacted(Violation violation) =>
        violation with
        {
            Found = Print.Redacted,
            Detail = "must be a string; quote it",
        };

    private void Add(Violation violation) => _violations.Add(violation with { Path = CurrentPath });

    private void Add(string rule, Finding finding) => _violations.Add(finding.ToViolation(rule, Severity.Deny));
}

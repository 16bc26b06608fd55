using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>
/// Applies KT-27 to raw JSON, because a resource with an array, an object or null as a configuration value cannot be
/// deserialized.
/// </summary>
public static class ScalarSettings
{
    /// <summary>
    /// Returns the violations in <c>spec.config</c>. The result is empty if that field is missing or is not an object.
    /// </summary>
    public static IEnumerable<Violation> Check(JsonElement resource) =>
        resource.At("spec", "config") is { ValueKind: JsonValueKind.Object } config
            ? config.EnumerateObject().Select(Check).OfType<Violation>()
            : [];

    /// <summary>
    /// Returns the schema violations, each replaced by the KT-27 violation for the same path if there is one.
    /// </summary>
    public static ImmutableArray<Violation> ReplaceSchemaViolations(
        ImmutableArray<Violation> schemaViolations,
        JsonElement resource
    )
    {
        if (schemaViolations.IsEmpty)
            return schemaViolations;
        var found = Check(resource).DistinctBy(violation => violation.Path).ToDictionary(violation => violation.Path);
        return [.. schemaViolations.Select(problem => found.GetValueOrDefault(problem.Path, problem))];
    }

    internal static Finding NotScalar(string name, string found) =>
        Finding.Invalid(Settings.Path(name), Print.Value(found), "must be a string, number or boolean");

    private static Violation? Check(JsonProperty setting) =>
        setting.Value.ValueKind switch
        {
            JsonValueKind.Array => CreateViolation(setting.Name, "array", SchemaMessages.ListRemedy),
            JsonValueKind.Object => CreateViolation(setting.Name, "object"),
            JsonValueKind.Null => CreateViolation(setting.Name, "null"),
            _ => null,
        };

    private static Violation CreateViolation(string name, string found, string remedy = "")
    {
        var finding = NotScalar(name, found);
        return (finding with { Detail = finding.Detail + remedy }).ToViolation("KT-27", Severity.Deny);
    }
}

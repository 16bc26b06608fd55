using GitOpsKafka.Core.Kinds.Schemas.Rules.Avro;

namespace GitOpsKafka.Core.Kinds.Schemas.Rules;

/// <summary>SR-06: validates the syntax of a schema.</summary>
internal static class SchemaTextRules
{
    // The limit keeps the admission response small for any input.
    private const int MaxProblems = 10;

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<Schema>(
            "SR-06",
            Severity.Deny,
            "The schema is valid for its type",
            "The registry would reject the schema, and producers would find no schema for their records. "
                + "Protobuf options are not checked.",
            CheckSyntax
        ),
    ];

    private static IEnumerable<Finding> CheckSyntax(Schema schema, RuleInput input) =>
        FindProblems(schema.Spec)
            .OrderBy(problem => problem.IsWarning)
            .Take(MaxProblems)
            .Select(problem => ToFinding(schema.Spec.Type, problem));

    private static Finding ToFinding(SchemaType type, SchemaProblem problem)
    {
        var format = type == SchemaType.Json ? "JSON" : type.ToString();
        var finding = Finding.InvalidWithoutValue(FieldPath.Spec.Field("schema"), $"{format}: {problem.Message}");
        return problem.IsWarning ? finding.AsWarning() : finding;
    }

    private static IEnumerable<SchemaProblem> FindProblems(SchemaSpec spec) =>
        spec.Type switch
        {
            // SR-103 reports a missing schema.
            _ when spec.Schema.Length == 0 => [],
            SchemaType.Avro => AvroProblems(AvroReader.Read(spec.Schema), spec.References.Count > 0)
                .Select(problem => new SchemaProblem(problem)),
            SchemaType.Json => JsonSchemaCheck.FindProblems(spec.Schema),
            SchemaType.Protobuf => ProtobufCheck.FindProblems(spec.Schema, spec.References.Count > 0),
            _ => [],
        };

    /// <summary>
    /// Returns the problems of an Avro schema. Undefined names are allowed if the schema has references, which may
    /// define them.
    /// </summary>
    private static IEnumerable<string> AvroProblems(AvroSchema schema, bool hasReferences) =>
        [.. schema.Problems, .. schema.InvalidDefaults, .. hasReferences ? [] : schema.UndefinedNames];
}

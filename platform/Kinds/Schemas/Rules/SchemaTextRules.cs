using System.Text.Json;
using GitOpsKafka.Platform.Kinds.Schemas.Rules.Avro;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.Schemas.Rules;

/// <summary>SR-06: validates the syntax of a schema.</summary>
internal static class SchemaTextRules
{
    // The limit keeps the admission response small for any input.
    private const int MaxProblems = 10;

    // The default depth of 64 is too low, because each nested object takes two JSON levels in a JSON Schema.
    private static readonly JsonDocumentOptions JsonOptions = new() { MaxDepth = 256 };

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<Schema>(
            "SR-06",
            Severity.Deny,
            "The schema is valid for its type",
            "The registry would reject the schema, and producers would find no schema for their records.",
            CheckSyntax
        ),
    ];

    private static IEnumerable<Finding> CheckSyntax(Schema schema, RuleInput input) =>
        FindProblems(schema.Spec)
            .Take(MaxProblems)
            .Select(problem => Finding.InvalidWithoutValue(FieldPath.Spec.Field("schema"), problem));

    private static IEnumerable<string> FindProblems(SchemaSpec spec) =>
        spec.Type switch
        {
            // SR-103 reports a missing schema.
            _ when spec.Schema.Length == 0 => [],
            SchemaType.Avro => AvroProblems(AvroReader.Read(spec.Schema), spec.References.Count > 0)
                .Select(problem => $"Avro: {problem}"),
            SchemaType.Json when !IsJsonSchema(spec.Schema) => ["JSON: must be a JSON object, true or false"],
            _ => [],
        };

    /// <summary>
    /// Returns the problems of an Avro schema. Undefined names are allowed if the schema has references, which may
    /// define them.
    /// </summary>
    private static IEnumerable<string> AvroProblems(AvroSchema schema, bool hasReferences) =>
        hasReferences ? schema.Problems : schema.Problems.Concat(schema.UndefinedNames);

    /// <summary>
    /// Returns whether the text is a JSON object or a boolean, as a JSON Schema must be. Source:
    /// https://json-schema.org/draft/2020-12/json-schema-core#section-4.3.
    /// </summary>
    private static bool IsJsonSchema(string text)
    {
        try
        {
            return JsonElement.Parse(text, JsonOptions).ValueKind
                is JsonValueKind.Object
                    or JsonValueKind.True
                    or JsonValueKind.False;
        }
        catch (Exception exception) when (exception is JsonException or ArgumentException)
        {
            return false;
        }
    }
}

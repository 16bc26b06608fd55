using GitOpsKafka.Core.Kinds.Schemas.Rules.Avro;
using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds.Schemas.Rules;

/// <summary>SR-09, SR-101 and SR-102: validates the subject name of a Schema.</summary>
internal static class SubjectRules
{
    internal static readonly ResourceIndex<Schema> BySubjectName = new(schema => schema.SubjectName);

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<Schema>(
            "SR-09",
            Severity.Deny,
            "The subject name matches the naming strategy",
            "A serializer that does not find the expected subject registers another schema or fails.",
            CheckNamingStrategy
        ),
        ImmutableNameRule.Create<Schema>(
            "SR-101",
            "The subject name is immutable",
            "The old subject and its versions would remain in the registry, and clients would keep using them.",
            "subject",
            schema => schema.SubjectName
        ),
        Rule.State<Schema>(
            "SR-102",
            Severity.Deny,
            "Only one Schema manages each subject",
            "Two resources would keep overwriting each other's changes, "
                + "and deleting either one would delete the subject.",
            CheckSubjectIsUnique
        ),
    ];

    /// <summary>
    /// Checks that the subject has the name that serializers derive from the naming strategy. Source:
    /// https://docs.confluent.io/platform/current/schema-registry/fundamentals/serdes-develop/index.html#subject-name-strategy.
    /// </summary>
    private static IEnumerable<Finding> CheckNamingStrategy(Schema schema, RuleInput input)
    {
        var subject = schema.SubjectName;
        var path = SubjectPath(schema);
        if (
            schema.Spec.Naming == SubjectNaming.TopicNameStrategy
            && !subject.EndsWith("-key", StringComparison.Ordinal)
            && !subject.EndsWith("-value", StringComparison.Ordinal)
        )
            yield return Finding.Invalid(
                path,
                Print.Value(subject),
                "TopicNameStrategy requires the suffix \"-key\" or \"-value\""
            );
        if (
            schema.Spec.Naming is not (SubjectNaming.RecordNameStrategy or SubjectNaming.TopicRecordNameStrategy)
            || RecordName(schema.Spec) is not { } record
        )
            yield break;
        if (schema.Spec.Naming == SubjectNaming.RecordNameStrategy && subject != record)
            yield return Finding.Invalid(
                path,
                Print.Value(subject),
                $"RecordNameStrategy requires the record name, {Print.Value(record)}"
            );
        if (
            schema.Spec.Naming == SubjectNaming.TopicRecordNameStrategy
            && !subject.EndsWith($"-{record}", StringComparison.Ordinal)
        )
            yield return Finding.Invalid(
                path,
                Print.Value(subject),
                $"TopicRecordNameStrategy requires the suffix {Print.Value($"-{record}")}"
            );
    }

    private static IEnumerable<Finding> CheckSubjectIsUnique(Schema schema, RuleInput input) =>
        input
            .Related.ActiveSiblings(schema, BySubjectName)
            .Select(other =>
                Finding.Duplicate(
                    SubjectPath(schema),
                    Print.Value(schema.SubjectName),
                    $"managed by {other.Metadata.Namespace}/{other.Metadata.Name}"
                )
            );

    private static FieldPath SubjectPath(Schema schema) =>
        schema.Spec.Subject is null ? FieldPath.Name : FieldPath.Spec.Field("subject");

    /// <summary>
    /// Returns the full name of the top-level type, or null unless the schema is a valid Avro schema of a named type.
    /// </summary>
    private static string? RecordName(SchemaSpec spec) =>
        spec.Type == SchemaType.Avro
        && AvroReader.Read(spec.Schema) is { Problems.IsEmpty: true, Root: AvroType.Named record }
            ? record.Name
            : null;
}

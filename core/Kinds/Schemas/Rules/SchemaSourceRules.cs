namespace GitOpsKafka.Core.Kinds.Schemas.Rules;

/// <summary>SR-103: checks that a Schema has its text in <c>spec.schema</c> when it is applied to Kubernetes.</summary>
internal static class SchemaSourceRules
{
    public const string Id = "SR-103";

    private const string OnlyInGit =
        "is resolved only when the Schema is read from Git; to apply it with kubectl, put the content in spec.schema";

    private const string SchemaRequired = "set spec.schema, or spec.schemaFile in a Git repository";

    private const string HasSchemaOrFile = "has(self.schemaFile) || (has(self.schema) && self.schema != '')";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<Schema>(
                Id,
                Severity.Deny,
                "A Schema has inline text, or names a readable file of its repository",
                "The reconciler replaces spec.schemaFile with the content of the file. "
                    + "The cluster has no access to files.",
                CheckSchemaText
            )
            .InSchema(
                new CelConstraint("spec.schemaFile", "!has(self.schemaFile)", FieldErrorType.Forbidden, OnlyInGit)
                {
                    Scope = "spec",
                },
                new CelConstraint("spec.schema", HasSchemaOrFile, FieldErrorType.Required, SchemaRequired)
                {
                    Scope = "spec",
                }
            ),
    ];

    private static IEnumerable<Finding> CheckSchemaText(Schema schema, RuleInput input)
    {
        var hasText = schema.Spec.Schema.Length > 0;
        if (schema.Spec.SchemaFile is not null)
        {
            var detail =
                hasText && input.IsFromGit ? "cannot be combined with spec.schema; remove one of them" : OnlyInGit;
            yield return Finding.Forbidden(FieldPath.Spec.Field("schemaFile"), detail);
        }
        else if (!hasText)
        {
            yield return Finding.Required(FieldPath.Spec.Field("schema"), SchemaRequired);
        }
    }
}

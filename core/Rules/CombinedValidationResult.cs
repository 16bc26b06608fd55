namespace GitOpsKafka.Core.Rules;

/// <summary>
/// The rule and schema violations of one object, without duplicates. If a rule denies a field, its schema violations
/// are dropped, because the rule is more specific. If a required field is missing, only the schema reports it, because
/// the rules would validate a default that the author did not write. Immutable.
/// </summary>
/// <param name="RuleViolations">The remaining denials and warnings of the rules.</param>
/// <param name="SchemaViolations">The remaining schema violations.</param>
public sealed record CombinedValidationResult(
    ImmutableArray<Violation> RuleViolations,
    ImmutableArray<Violation> SchemaViolations
)
{
    public static CombinedValidationResult Combine(ValidationResult result, ImmutableArray<Violation> schemaViolations)
    {
        if (schemaViolations.IsEmpty)
            return new CombinedValidationResult(result.Violations, schemaViolations);
        var missingPaths = schemaViolations
            .Where(problem => problem.Type == FieldErrorType.Required)
            .Select(problem => problem.Path)
            .ToArray();
        ImmutableArray<Violation> ruleViolations =
        [
            .. result.Violations.Where(violation => !missingPaths.Any(violation.Path.IsWithin)),
        ];
        var deniedPaths = ruleViolations
            .Where(violation => violation.Severity == Severity.Deny)
            .Select(violation => violation.Path)
            .ToHashSet();
        return new CombinedValidationResult(
            ruleViolations,
            [.. schemaViolations.Where(problem => !deniedPaths.Contains(problem.Path))]
        );
    }
}

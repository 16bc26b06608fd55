namespace GitOpsKafka.Core.Rules;

/// <summary>The result of validating one write: all its violations, sorted by path and rule id. Immutable.</summary>
public sealed record ValidationResult(ImmutableArray<Violation> Violations)
{
    public static ValidationResult Valid { get; } = new([]);

    public bool IsAllowed => !Violations.Any(violation => violation.Severity == Severity.Deny);

    public IEnumerable<Violation> Denials => Violations.Where(violation => violation.Severity == Severity.Deny);

    public IEnumerable<Violation> Warnings => Violations.Where(violation => violation.Severity == Severity.Warn);
}

namespace GitOpsKafka.Webhook.Admission;

/// <summary>The decision on one admission request, before it is serialized. Immutable.</summary>
/// <param name="Violations">The rule violations. Any violation with the severity Deny rejects the request.</param>
/// <param name="Warnings">Additional warnings that do not come from a rule.</param>
internal sealed record AdmissionDecision(ImmutableArray<Violation> Violations, ImmutableArray<string> Warnings)
{
    public static AdmissionDecision Allow { get; } = new([], []);

    public bool IsAllowed => !Violations.Any(violation => violation.Severity == Severity.Deny);

    public static AdmissionDecision AllowWithWarning(string warning) => new([], [warning]);

    public static AdmissionDecision Deny(string ruleId, FieldPath path, FieldErrorType type, string detail) =>
        new([new Violation(ruleId, Severity.Deny, path, type, null, detail)], []);

    public static AdmissionDecision Of(ValidationResult result) => new(result.Violations, []);
}

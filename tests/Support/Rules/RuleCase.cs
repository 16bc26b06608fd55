namespace GitOpsKafka.Tests.Support.Rules;

/// <summary>
/// Pairs a write that violates a rule, and the exact message that it produces, with a similar write that satisfies the
/// rule.
/// </summary>
internal sealed record RuleCase(string Id, Severity Severity, RuleInput Bad, string Message, RuleInput Good)
{
    public static RuleCase Denies(string id, RuleInput bad, string message, RuleInput good) =>
        new(id, Severity.Deny, bad, $"{message} [{id}]", good);

    public static RuleCase Warns(string id, RuleInput bad, string message, RuleInput good) =>
        new(id, Severity.Warn, bad, $"{message} [{id}]", good);
}

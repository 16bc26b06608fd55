namespace GitOpsKafka.Core.Rules;

/// <summary>One violation of a rule by an object. Immutable.</summary>
/// <param name="RuleId">The stable rule id, such as <c>KT-08</c>.</param>
/// <param name="Found">
/// The offending value as the API server prints it: strings are quoted and numbers are not. Null if the error type has
/// no value.
/// </param>
/// <param name="Detail">What is allowed and what to do. Empty if the error type is sufficient.</param>
public sealed record Violation(
    string RuleId,
    Severity Severity,
    FieldPath Path,
    FieldErrorType Type,
    string? Found,
    string Detail
)
{
    /// <summary>
    /// Distinguishes violations whose messages are equal because the value is secret. Valid in one process only.
    /// </summary>
    internal int HiddenValueHash { get; init; }

    /// <summary>
    /// The message without the path and rule id, such as <c>Invalid value: 0: must be at least 1</c>.
    /// </summary>
    public string Body => string.Join(": ", Parts());

    /// <summary>
    /// Formats the violation as an API server field error with the rule id: <c>spec.partitions: Invalid value: 0: must
    /// be at least 1 [KT-07]</c>.
    /// </summary>
    public override string ToString() =>
        Type == FieldErrorType.Remark ? $"{Body} [{RuleId}]" : $"{Path}: {Body} [{RuleId}]";

    private IEnumerable<string> Parts() =>
        new[] { Type.Text(), Found, Detail }.Where(part => !string.IsNullOrEmpty(part))!;
}

public enum Severity
{
    /// <summary>The violation is reported, but the write is allowed.</summary>
    Warn,

    /// <summary>The write is denied.</summary>
    Deny,
}

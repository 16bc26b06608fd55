namespace GitOpsKafka.Core.Rules;

/// <summary>
/// The part of a rule that CEL can express, so that the API server enforces it while the webhook is unavailable.
/// Immutable. Source: https://kubernetes.io/docs/reference/using-api/cel/.
/// </summary>
/// <param name="Path">
/// The field that is rejected. <c>spec.listeners[].name</c> refers to the field of each list item.
/// </param>
/// <param name="Expression">
/// True if the rule holds. <c>self</c> is the value at <see cref="Scope"/>, and <c>oldSelf</c> is its previous value.
/// </param>
/// <param name="Detail">
/// The same text as in the rule's findings. If there is a <see cref="Value"/>, which replaces <c>%s</c> or <c>%d</c>,
/// the text must not contain single quotes.
/// </param>
internal sealed record CelConstraint(string Path, string Expression, FieldErrorType Type, string Detail)
{
    /// <summary>
    /// The field that the expression is evaluated on: the rejected field or one of its ancestors. Empty for the whole
    /// object.
    /// </summary>
    public string Scope { get; init; } = Path;

    /// <summary>An expression for the value that the detail includes, or null if the detail is constant.</summary>
    public string? Value { get; init; }

    /// <summary>
    /// True for every old value that violates the rule, with <c>self</c> as that value. In a schema, it must not iterate
    /// over a list, because the API server cannot estimate that cost for an old value.
    /// </summary>
    public string MayHaveFailed { get; init; } = $"!({Expression})";

    /// <summary>Returns the message with the rule id, and the name of the Kubernetes field that holds it.</summary>
    /// <param name="prefix">The text that the message starts with.</param>
    public (string Field, string Text) FormatMessage(string ruleId, string prefix = "") =>
        Value is null
            ? ("message", $"{prefix}{Detail} [{ruleId}]")
            : ("messageExpression", $"'{prefix}{Detail} [{ruleId}]'.format([{Value}])");

    /// <summary>Returns the finding for a constraint that has no <see cref="Value"/> and no list in its path.</summary>
    public Finding ToFinding() =>
        new(Path.Split('.').Aggregate(FieldPath.Root, (path, name) => path.Field(name)), Type, null, Detail);
}

namespace GitOpsKafka.Tests.Integration.Cel;

/// <summary>One of the causes that an API server reports when it rejects an object. Immutable.</summary>
/// <param name="Field">The path of the field, such as <c>spec.listeners[0].name</c>.</param>
/// <param name="Message">The error type, the value that was found and what is allowed.</param>
internal sealed record StatusCause(string Field, string Message)
{
    private const string PolicyDenialMarker = " denied request: ";

    /// <summary>
    /// Parses a cause. A denial by a policy has no field, so the path is taken from the start of the policy's message.
    /// </summary>
    public static StatusCause Read(JsonElement cause)
    {
        var message = cause.GetProperty("message").GetString()!;
        if (cause.TryGetProperty("field", out var field))
            return new StatusCause(field.GetString()!, message);
        var parts = message[
            (message.IndexOf(PolicyDenialMarker, StringComparison.Ordinal) + PolicyDenialMarker.Length)..
        ]
            .Split(": ", 2);
        return new StatusCause(parts[0], parts[^1]);
    }

    /// <summary>
    /// Returns whether the cause has the same error type and message as the violation, at the same field or at the list
    /// that contains the field. A CEL constraint on a list cannot name a single item. For the same reason, it reports a
    /// duplicate as an invalid list.
    /// </summary>
    public bool Matches(Violation violation) =>
        Message.EndsWith($"{violation.Detail} [{violation.RuleId}]", StringComparison.Ordinal)
        && Message.StartsWith(
            (violation.Type == FieldErrorType.Duplicate ? FieldErrorType.Invalid : violation.Type).Text(),
            StringComparison.Ordinal
        )
        && (
            violation.Path.ToString() == Field
            || violation.Path.ToString().StartsWith($"{Field}[", StringComparison.Ordinal)
        );
}

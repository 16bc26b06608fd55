using GitOpsKafka.Clients.Kubernetes;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>The HTTP response to one AdmissionReview. Immutable.</summary>
/// <param name="StatusCode">200 for a validation result or defaults, and 400 or 413 for an unreadable review.</param>
/// <param name="Body">An AdmissionReview if the status code is 200, and otherwise one line of text.</param>
/// <param name="Summary">The summary for metrics and logs, or null if the review was not read.</param>
public sealed record ReviewResponse(int StatusCode, ReadOnlyMemory<byte> Body, ReviewSummary? Summary)
{
    /// <summary>The permission with which the user would get another decision; null if there is none.</summary>
    internal AccessReview? Access { get; init; }

    public string ContentType => StatusCode == 200 ? "application/json" : "text/plain; charset=utf-8";

    internal static ReviewResponse OfText(int statusCode, string line) =>
        new(statusCode, Encoding.UTF8.GetBytes(line), null);
}

/// <summary>A summary of a request and its result. It contains no field values of the object. Immutable.</summary>
public sealed record ReviewSummary(
    Operation Operation,
    string Kind,
    string Namespace,
    string Name,
    bool IsAllowed,
    bool IsDryRun,
    ImmutableArray<(string RuleId, Severity Severity)> Rules
)
{
    /// <summary>Whether the request was for defaulting instead of validation.</summary>
    public bool IsDefaulting { get; init; }

    /// <summary>The event for the audit log, or null if the request is not audited.</summary>
    public PlatformEvent.AdmissionReviewed? Event { get; init; }
}

using System.Text.Json.Serialization;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// The <c>response</c> field of an AdmissionReview. Null fields are omitted from the JSON. Immutable. Source:
/// https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#response.
/// </summary>
internal sealed record AdmissionResponse(string Uid, bool Allowed)
{
    public FailureStatus? Status { get; init; }

    public string? PatchType { get; init; }

    /// <summary>The JSON patch in UTF-8, which is serialized as Base64.</summary>
    public byte[]? Patch { get; init; }

    public IReadOnlyList<string>? Warnings { get; init; }

    public RuleAnnotations? AuditAnnotations { get; init; }

    /// <summary>A Kubernetes <c>Status</c> object that explains a denial.</summary>
    internal sealed record FailureStatus(
        string Status,
        string Message,
        string Reason,
        StatusDetails? Details,
        int Code
    );

    internal sealed record StatusDetails(string Name, string Group, string Kind, IReadOnlyList<StatusCause> Causes);

    internal sealed record StatusCause(string Reason, string Message, string Field);

    /// <summary>The annotations for the Kubernetes audit log. The rule ids are separated by commas.</summary>
    internal sealed record RuleAnnotations(
        [property: JsonPropertyName("rules-failed")] string? RulesFailed,
        [property: JsonPropertyName("rules-warned")] string? RulesWarned,
        [property: JsonPropertyName("ruleset-version")] string RuleSetVersion
    );
}

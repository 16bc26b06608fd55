using System.Text.Encodings.Web;
using System.Text.Json.Serialization;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Serializes a decision as an AdmissionReview that contains only the response. Denials have the same format as those
/// of the API server.
/// </summary>
internal static class ResponseWriter
{
    /// <summary>
    /// The maximum number of denials to list. The rest are only counted, so that the response stays small for any
    /// input.
    /// </summary>
    public const int MaxCauses = 50;

    private const string Failure = "Failure";

    /// <summary>The version of the assembly that contains the rules, for the Kubernetes audit annotations.</summary>
    private static readonly string RuleSetVersion = typeof(RuleSet).Assembly.GetName().Version?.ToString(3)
        ?? "unknown";

    private static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        // Only the API server reads the response, and it is never embedded in HTML, so characters such as ≥ and → can
        // stay unescaped.
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static byte[] Write(ReviewRequest request, AdmissionDecision decision)
    {
        var denials = decision.Violations.RemoveAll(violation => violation.Severity != Severity.Deny);
        var ruleWarnings = decision.Violations.RemoveAll(violation => violation.Severity != Severity.Warn);
        var warnings = WarningList.Fit(ruleWarnings.Select(warning => warning.ToString()).Concat(decision.Warnings));
        return Serialize(
            new AdmissionResponse(request.Uid, decision.IsAllowed)
            {
                Status = decision.IsAllowed ? null : InvalidStatus(request, denials),
                Warnings = warnings.IsEmpty ? null : warnings.ToArray(),
                AuditAnnotations = new(JoinRuleIds(denials), JoinRuleIds(ruleWarnings), RuleSetVersion),
            }
        );
    }

    /// <summary>Writes a response that allows the request and carries the patch with the defaults.</summary>
    public static byte[] WriteDefaults(string uid, PatchOperation[] patch, string[]? warnings)
    {
        var response = new AdmissionResponse(uid, Allowed: true) { Warnings = warnings };
        if (patch.Length == 0)
            return Serialize(response);
        var json = JsonSerializer.SerializeToUtf8Bytes(patch, Options);
        return Serialize(response with { PatchType = "JSONPatch", Patch = json });
    }

    /// <summary>Writes a denial for a review of which only the UID was read.</summary>
    public static byte[] WriteTooLarge(string uid, string message) =>
        Serialize(
            new AdmissionResponse(uid, Allowed: false)
            {
                Status = new(Failure, message, "RequestEntityTooLarge", Details: null, Code: 413),
            }
        );

    private static byte[] Serialize(AdmissionResponse response) =>
        JsonSerializer.SerializeToUtf8Bytes(new Review("AdmissionReview", ReviewParser.ApiVersion, response), Options);

    private static AdmissionResponse.FailureStatus InvalidStatus(
        ReviewRequest request,
        ImmutableArray<Violation> denials
    )
    {
        var causes = denials
            .Take(MaxCauses)
            .Select(denial => new AdmissionResponse.StatusCause(
                denial.Type.Reason(),
                $"{denial.Body} [{denial.RuleId}]",
                denial.Path.ToString()
            ));
        var details = new AdmissionResponse.StatusDetails(request.Name, request.Group, request.Kind, [.. causes]);
        return new(Failure, DenialText.Format(request, denials), "Invalid", details, Code: 422);
    }

    /// <returns>Null if there are no violations.</returns>
    private static string? JoinRuleIds(ImmutableArray<Violation> violations)
    {
        var ids = violations.Select(violation => violation.RuleId).Distinct(StringComparer.Ordinal);
        return violations.IsEmpty ? null : string.Join(',', ids.Order(StringComparer.Ordinal));
    }

    private sealed record Review(string Kind, string ApiVersion, AdmissionResponse Response);
}

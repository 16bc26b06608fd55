using System.Buffers;
using System.Collections.Immutable;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Rules;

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

    // Only the API server reads the response, and it is never embedded in HTML, so characters such as ≥ and → can stay
    // unescaped.
    private static readonly JsonWriterOptions Options = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static byte[] Write(ReviewRequest request, AdmissionDecision decision) =>
        Write(request.Uid, decision.IsAllowed, json =>
        {
            if (!decision.IsAllowed)
                WriteStatus(
                    json,
                    request,
                    [.. decision.Violations.Where(violation => violation.Severity == Severity.Deny)]
                );
            WriteWarnings(json, decision);
            WriteAuditAnnotations(json, decision);
        });

    /// <summary>Writes a response that allows the request and carries the patch with the defaults.</summary>
    public static byte[] WriteDefaults(string uid, JsonArray? patch) => Write(uid, isAllowed: true, json =>
        {
            if (patch is null)
                return;
            json.WriteString("patchType"u8, "JSONPatch"u8);
            json.WriteBase64String("patch"u8, JsonSerializer.SerializeToUtf8Bytes(patch));
        });

    /// <summary>Writes a denial for a review of which only the UID was read.</summary>
    public static byte[] WriteTooLarge(string uid, string message) => Write(uid, isAllowed: false, json =>
        {
            json.WriteStartObject("status"u8);
            json.WriteString("status"u8, "Failure"u8);
            json.WriteString("message"u8, message);
            json.WriteString("reason"u8, "RequestEntityTooLarge"u8);
            json.WriteNumber("code"u8, 413);
            json.WriteEndObject();
        });

    /// <param name="writeDetails">Writes the fields that follow <c>allowed</c>.</param>
    private static byte[] Write(string uid, bool isAllowed, Action<Utf8JsonWriter> writeDetails)
    {
        var output = new ArrayBufferWriter<byte>(1024);
        using (var json = new Utf8JsonWriter(output, Options))
        {
            json.WriteStartObject();
            json.WriteString("kind"u8, "AdmissionReview"u8);
            json.WriteString("apiVersion"u8, ReviewParser.ApiVersion);
            json.WriteStartObject("response"u8);
            json.WriteString("uid"u8, uid);
            json.WriteBoolean("allowed"u8, isAllowed);
            writeDetails(json);
            json.WriteEndObject();
            json.WriteEndObject();
        }

        return output.WrittenSpan.ToArray();
    }

    private static void WriteStatus(Utf8JsonWriter json, ReviewRequest request, ImmutableArray<Violation> denials)
    {
        json.WriteStartObject("status"u8);
        json.WriteString("status"u8, "Failure"u8);
        json.WriteString("message"u8, DenialText.Format(request, denials));
        json.WriteString("reason"u8, "Invalid"u8);
        json.WriteStartObject("details"u8);
        json.WriteString("name"u8, request.Name);
        json.WriteString("group"u8, request.Group);
        json.WriteString("kind"u8, request.Kind);
        json.WriteStartArray("causes"u8);
        foreach (var denial in denials.Take(MaxCauses))
            WriteCause(json, denial);
        json.WriteEndArray();
        json.WriteEndObject();
        json.WriteNumber("code"u8, 422);
        json.WriteEndObject();
    }

    private static void WriteCause(Utf8JsonWriter json, Violation denial)
    {
        json.WriteStartObject();
        json.WriteString("reason"u8, denial.Type.Reason());
        json.WriteString("message"u8, $"{denial.Body} [{denial.RuleId}]");
        json.WriteString("field"u8, denial.Path.ToString());
        json.WriteEndObject();
    }

    private static void WriteWarnings(Utf8JsonWriter json, AdmissionDecision decision)
    {
        if (decision is { Violations: [], Warnings: [] })
            return;
        var warnings = WarningList.Fit(
            decision
                .Violations.Where(violation => violation.Severity == Severity.Warn)
                .Select(violation => violation.ToString())
                .Concat(decision.Warnings)
        );
        if (warnings.IsEmpty)
            return;
        json.WriteStartArray("warnings"u8);
        foreach (var warning in warnings)
            json.WriteStringValue(warning);
        json.WriteEndArray();
    }

    private static void WriteAuditAnnotations(Utf8JsonWriter json, AdmissionDecision decision)
    {
        json.WriteStartObject("auditAnnotations"u8);
        WriteRules(json, "rules-failed", decision, Severity.Deny);
        WriteRules(json, "rules-warned", decision, Severity.Warn);
        json.WriteString("ruleset-version"u8, RuleSetVersion.Text);
        json.WriteEndObject();
    }

    private static void WriteRules(Utf8JsonWriter json, string name, AdmissionDecision decision, Severity severity)
    {
        if (decision.Violations.IsEmpty)
            return;
        var ids = decision
            .Violations.Where(violation => violation.Severity == severity)
            .Select(violation => violation.RuleId)
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal);
        if (string.Join(',', ids) is { Length: > 0 } text)
            json.WriteString(name, text);
    }
}

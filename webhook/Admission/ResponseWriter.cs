using System.Buffers;
using System.Collections.Immutable;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>Decision → AdmissionReview with its response only. Refusals read as the API server's own.</summary>
internal static class ResponseWriter
{
    /// <summary>Refusals beyond this many are counted, not listed: an answer stays small whatever was sent.</summary>
    public const int MostCauses = 50;

    // The answer is read by the API server, never put into HTML; ≥ and → stay readable.
    private static readonly JsonWriterOptions Options = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static byte[] Write(ReviewRequest request, Decision decision) => Write(request.Uid, decision.IsAllowed, json =>
    {
        if (!decision.IsAllowed)
            WriteStatus(json, request, [.. decision.Violations.Where(violation => violation.Severity == Severity.Deny)]);
        WriteWarnings(json, decision);
        WriteAudit(json, decision);
    });

    /// <summary>An allowance, with what is to be added to the object.</summary>
    public static byte[] WriteDefaults(string uid, JsonArray? patch) => Write(uid, isAllowed: true, json =>
    {
        if (patch is null)
            return;
        json.WriteString("patchType"u8, "JSONPatch"u8);
        json.WriteBase64String("patch"u8, JsonSerializer.SerializeToUtf8Bytes(patch));
    });

    /// <summary>A refusal for a review that was not read beyond its uid.</summary>
    public static byte[] WriteTooLarge(string uid, string message) => Write(uid, isAllowed: false, json =>
    {
        json.WriteStartObject("status"u8);
        json.WriteString("status"u8, "Failure"u8);
        json.WriteString("message"u8, message);
        json.WriteString("reason"u8, "RequestEntityTooLarge"u8);
        json.WriteNumber("code"u8, 413);
        json.WriteEndObject();
    });

    /// <param name="rest">Writes what follows the verdict.</param>
    private static byte[] Write(string uid, bool isAllowed, Action<Utf8JsonWriter> rest)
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
            rest(json);
            json.WriteEndObject();
            json.WriteEndObject();
        }

        return output.WrittenSpan.ToArray();
    }

    private static void WriteStatus(Utf8JsonWriter json, ReviewRequest request, ImmutableArray<Violation> denials)
    {
        json.WriteStartObject("status"u8);
        json.WriteString("status"u8, "Failure"u8);
        json.WriteString("message"u8, DenialText.Of(request, denials));
        json.WriteString("reason"u8, "Invalid"u8);
        json.WriteStartObject("details"u8);
        json.WriteString("name"u8, request.Name);
        json.WriteString("group"u8, request.Group);
        json.WriteString("kind"u8, request.Kind);
        json.WriteStartArray("causes"u8);
        foreach (var denial in denials.Take(MostCauses))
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

    private static void WriteWarnings(Utf8JsonWriter json, Decision decision)
    {
        if (decision is { Violations: [], Notes: [] })
            return;
        var warnings = WarningList.Fit(decision.Violations.Where(violation => violation.Severity == Severity.Warn).Select(violation => violation.ToString()).Concat(decision.Notes));
        if (warnings.IsEmpty)
            return;
        json.WriteStartArray("warnings"u8);
        foreach (var warning in warnings)
            json.WriteStringValue(warning);
        json.WriteEndArray();
    }

    private static void WriteAudit(Utf8JsonWriter json, Decision decision)
    {
        json.WriteStartObject("auditAnnotations"u8);
        WriteRules(json, "rules-failed", decision, Severity.Deny);
        WriteRules(json, "rules-warned", decision, Severity.Warn);
        json.WriteString("ruleset-version"u8, RuleSetVersion.Text);
        json.WriteEndObject();
    }

    private static void WriteRules(Utf8JsonWriter json, string name, Decision decision, Severity severity)
    {
        if (decision.Violations.IsEmpty)
            return;
        var ids = decision.Violations.Where(violation => violation.Severity == severity).Select(violation => violation.RuleId).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal);
        if (string.Join(',', ids) is { Length: > 0 } text)
            json.WriteString(name, text);
    }
}

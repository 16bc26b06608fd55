using System.Buffers;
using GitOpsKafka.Webhook.Admission;
using GitOpsKafka.Webhook.Serving;

namespace GitOpsKafka.Webhook.Auditing;

/// <summary>
/// Turns the reviews that arrive through the <see cref="AuditWebhookEntry"/> into audit events. Thread-safe.
/// </summary>
internal sealed class AuditReviewer(AuthorizingReviewer reviewer, AuditWebhookLoop entry, AdmissionAuditQueue auditLog)
{
    public bool Accepts(string token) => entry.Accepts(token);

    /// <summary>
    /// Validates the request again, because the validating call can reach another replica. The response always allows
    /// the request, so that the user gets each denial and each warning once.
    /// </summary>
    public async ValueTask<ReviewResponse> RecordAsync(ReadOnlySequence<byte> review)
    {
        var response = await reviewer.ReviewAsync(review);
        if (response.Summary?.Event is { } auditEvent)
            auditLog.Enqueue(auditEvent);
        return response.StatusCode == 200 && ReviewParser.ReadUid(review) is { } uid
            ? new ReviewResponse(200, ResponseWriter.WriteDefaults(uid, patch: [], warnings: null), null)
            : response;
    }
}

using System.Buffers;
using GitOpsKafka.Webhook.Admission;
using GitOpsKafka.Webhook.Auditing;

namespace GitOpsKafka.Webhook.Serving;

/// <summary>
/// Serves POST /validate, /default and /audit/TOKEN by passing the request body to the <see cref="AdmissionReviewer"/>.
/// Any caller gets a decision from the first two, but only the third writes to the audit log.
/// </summary>
internal sealed class ReviewEndpoint(
    AuthorizingReviewer reviewer,
    AuditWebhookLoop audit,
    AdmissionAuditQueue auditLog,
    ResponseRecorder recorder,
    ShutdownDrain drain,
    TimeProvider time,
    ILogger<ReviewEndpoint> logger
)
{
    // Enough to find the UID of a review that is rejected without being read.
    private const int MinReadBytes = 4096;

    public Task ValidateAsync(HttpContext context) => HandleAsync(context, reviewer.ReviewAsync);

    public Task AddDefaultsAsync(HttpContext context) => HandleAsync(context, reviewer.MutateAsync);

    public Task AuditAsync(HttpContext context) =>
        audit.Accepts(context.GetRouteValue("token") as string ?? "")
            ? HandleAsync(context, RecordAsync, isCounted: false)
            : WriteAsync(context, ReviewResponse.OfText(403, "only the API server can add reviews to the audit log"));

    /// <summary>
    /// Turns a review into an audit event. It validates the request again, because the validating call can reach
    /// another replica. The response always allows the request, so that the user gets each denial and warning once.
    /// </summary>
    private async ValueTask<ReviewResponse> RecordAsync(ReadOnlySequence<byte> review)
    {
        var response = await reviewer.ReviewAsync(review);
        if (response.Summary?.Event is { } auditEvent)
            auditLog.Enqueue(auditEvent);
        return response.StatusCode == 200 && ReviewParser.ReadUid(review) is { } uid
            ? new ReviewResponse(200, ResponseWriter.WriteDefaults(uid, patch: [], warnings: null), null)
            : response;
    }

    /// <param name="isCounted">False if the metrics and the log get the same request from another call.</param>
    private async Task HandleAsync(
        HttpContext context,
        Func<ReadOnlySequence<byte>, ValueTask<ReviewResponse>> handleReview,
        bool isCounted = true
    )
    {
        if (drain.IsDraining)
            context.Response.Headers.Connection = "close";
        if (!context.Request.IsHttps)
            await WriteAsync(context, ReviewResponse.OfText(404, "AdmissionReviews are accepted only over HTTPS"));
        else if (!IsJson(context.Request))
            await WriteAsync(context, ReviewResponse.OfText(415, "the Content-Type must be application/json"));
        else
            await RespondAsync(context, handleReview, isCounted);
    }

    private async Task RespondAsync(
        HttpContext context,
        Func<ReadOnlySequence<byte>, ValueTask<ReviewResponse>> handleReview,
        bool isCounted
    )
    {
        var start = time.GetTimestamp();
        ReviewResponse response;
        try
        {
            response = await ReadAndReviewAsync(context, handleReview);
        }
        catch (Exception exception) when (exception is not (OperationCanceledException or IOException))
        {
            // An internal error is not a denial. The webhook's failure policy decides the outcome, and the log has the
            // details.
            logger.ReviewFailed(exception, context.TraceIdentifier);
            response = ReviewResponse.OfText(
                500,
                $"internal error {context.TraceIdentifier}; see the webhook's log for details"
            );
        }

        if (isCounted)
            recorder.Record(response, time.GetElapsedTime(start));
        await WriteAsync(context, response);
    }

    private static async Task<ReviewResponse> ReadAndReviewAsync(
        HttpContext context,
        Func<ReadOnlySequence<byte>, ValueTask<ReviewResponse>> handleReview
    )
    {
        var (body, length) = (context.Request.BodyReader, context.Request.ContentLength);
        var minBytes = length is > MinReadBytes and <= AdmissionReviewer.MaxReviewBytes ? (int)length : MinReadBytes;
        while (true)
        {
            var read = await body.ReadAtLeastAsync(minBytes, context.RequestAborted);
            if (read.Buffer.Length > AdmissionReviewer.MaxReviewBytes || length > AdmissionReviewer.MaxReviewBytes)
                return RejectTooLarge(context, read.Buffer);
            if (read.IsCompleted)
            {
                var response = await handleReview(read.Buffer);
                body.AdvanceTo(read.Buffer.End);
                return response;
            }

            body.AdvanceTo(read.Buffer.Start, read.Buffer.End);
        }
    }

    private static ReviewResponse RejectTooLarge(HttpContext context, ReadOnlySequence<byte> start)
    {
        var response = AdmissionReviewer.RejectTooLarge(start);
        context.Request.BodyReader.AdvanceTo(start.End);
        // Close the connection instead of reading the rest of the body.
        context.Response.Headers.Connection = "close";
        return response;
    }

    private static bool IsJson(HttpRequest request) =>
        request.ContentType is { } type
        && type.Split(';')[0].Trim().Equals("application/json", StringComparison.OrdinalIgnoreCase);

    private static async Task WriteAsync(HttpContext context, ReviewResponse response)
    {
        context.Response.StatusCode = response.StatusCode;
        context.Response.ContentType = response.ContentType;
        context.Response.ContentLength = response.Body.Length;
        await context.Response.Body.WriteAsync(response.Body, context.RequestAborted);
    }
}

using System.Threading.RateLimiting;
using Microsoft.AspNetCore.RateLimiting;

namespace GitOpsKafka.Webhook.Serving;

/// <summary>Limits how many reviews are processed concurrently and how many are queued.</summary>
internal static class ReviewLimits
{
    public const string Policy = "reviews";

    /// <summary>
    /// The calls for the audit log have their own queue, so that they cause no rejection of a validation.
    /// </summary>
    public const string AuditPolicy = "audit";

    /// <summary>
    /// The size in bytes above which a review counts as large. A review needs several times its size in memory, so
    /// dozens of concurrent large reviews would exhaust the memory of the process.
    /// </summary>
    private const long MaxRegularReviewBytes = 1 << 20;

    private const int MaxConcurrentLargeReviews = 2;

    public static void AddReviewLimits(this IServiceCollection services)
    {
        services.AddRateLimiter(_ => { });
        services.AddOptions<RateLimiterOptions>().Configure<IOptions<WebhookOptions>, AdmissionMetrics>(Configure);
    }

    private static void Configure(RateLimiterOptions limits, IOptions<WebhookOptions> options, AdmissionMetrics metrics)
    {
        var concurrency = options.Value.MaximumConcurrency;
        limits.RejectionStatusCode = StatusCodes.Status503ServiceUnavailable;
        limits.OnRejected = (_, _) =>
        {
            metrics.RecordOverload();
            return ValueTask.CompletedTask;
        };
        // API servers always send a Content-Length.
        RateLimitPartition<string> Limit(HttpContext context, int largeReviews) =>
            context.Request.ContentLength is <= MaxRegularReviewBytes
                ? ConcurrencyPartition("usual", concurrency, concurrency * 2)
                : ConcurrencyPartition("large", largeReviews, concurrency * 2);

        limits.AddPolicy(Policy, context => Limit(context, MaxConcurrentLargeReviews));
        limits.AddPolicy(AuditPolicy, context => Limit(context, largeReviews: 1));
    }

    private static RateLimitPartition<string> ConcurrencyPartition(
        string partitionKey,
        int permitLimit,
        int queueLimit
    ) => RateLimitPartition.GetConcurrencyLimiter(partitionKey, _ => new ConcurrencyLimiterOptions
        {
            PermitLimit = permitLimit,
            QueueLimit = queueLimit,
            QueueProcessingOrder = QueueProcessingOrder.OldestFirst,
        });
}

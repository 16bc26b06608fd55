using System.Buffers;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Webhook.Admission;

namespace GitOpsKafka.Webhook.Serving;

/// <summary>
/// Validates a review, and queries the permissions of its user if the decision depends on them. The ordinary requests
/// of users and of installed workers need no query. Thread-safe.
/// </summary>
internal sealed class AuthorizingReviewer(
    AdmissionReviewer reviewer,
    Func<IAccessReviewer> getAuthorizer,
    TimeProvider time,
    ILogger<AuthorizingReviewer> logger
)
{
    /// <summary>Below the timeout of the webhook, after which the failure policy might admit the request.</summary>
    private static readonly TimeSpan QueryTimeout = TimeSpan.FromSeconds(2);

    public async ValueTask<ReviewResponse> ReviewAsync(ReadOnlySequence<byte> review)
    {
        var response = reviewer.Review(review);
        return response.Access is { } access && await IsAllowedAsync(access) == true
            ? reviewer.ReviewAsAdministrator(review)
            : response;
    }

    /// <summary>If the query fails, the validation decides, so that a restore cannot lose the records.</summary>
    public async ValueTask<ReviewResponse> MutateAsync(ReadOnlySequence<byte> review)
    {
        var response = reviewer.ReviewForMutation(review);
        return response.Access is { } access && await IsAllowedAsync(access) != false
            ? AdmissionReviewer.ReviewForDefaults(review)
            : response;
    }

    /// <returns>Null if the query failed.</returns>
    private async Task<bool?> IsAllowedAsync(AccessReview access)
    {
        using var timeout = new CancellationTokenSource(QueryTimeout, time);
        try
        {
            return await getAuthorizer().IsAllowedAsync(access, timeout.Token);
        }
        catch (Exception failure) when (failure is KubernetesApiException or OperationCanceledException)
        {
            logger.AccessReviewFailed(failure);
            return null;
        }
    }
}

using System.Net;

namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>The response of a Git server's API or of a webhook. Immutable.</summary>
/// <param name="Body">Must not be logged, because it can repeat the request or come from an internal server.</param>
/// <param name="RetryAfter">The delay that the receiver requested; null if it requested none.</param>
internal sealed record FeedbackResponse(HttpStatusCode Status, string Body, TimeSpan? RetryAfter)
{
    /// <exception cref="DeliveryException">The status is not a success.</exception>
    public void EnsureSuccess()
    {
        var code = (int)Status;
        if (code is >= 200 and < 300)
            return;
        // A token can be corrected, and GitHub also reports its rate limit as 403 and a missing permission as 404.
        // GitLab returns 409 while it processes another status of the commit.
        var (advice, isPermanent) = code switch
        {
            < 400 => ("redirects are not followed, so configure the final URL", true),
            401 or 403 => ("check the credentials, their permissions and the rate limit", false),
            404 => ("check the URL and the permissions of the credentials", false),
            429 => ("the rate limit is exceeded", false),
            408 or 409 or >= 500 => ("check the receiver if this persists", false),
            _ => ("it rejected the request, so check the provider or the format", true),
        };
        throw new DeliveryException($"the receiver returned HTTP {code}; {advice}")
        {
            IsPermanent = isPermanent,
            RetryAfter = RetryAfter,
        };
    }
}

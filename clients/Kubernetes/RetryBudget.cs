using System.Net;

namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>
/// Decides whether a throttled request is sent again, and when. One instance serves one request. Not thread-safe.
/// See https://kubernetes.io/docs/concepts/cluster-administration/flow-control/.
/// </summary>
internal sealed class RetryBudget(TimeProvider time)
{
    // The same count as in kubectl.
    private const int MaxRetries = 10;

    private static readonly TimeSpan DefaultDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxTotalDelay = TimeSpan.FromMinutes(2);

    private int _retries;
    private TimeSpan _totalDelay;

    /// <returns>The time to wait before the next attempt; null when the response is final.</returns>
    public TimeSpan? NextDelay(HttpMethod method, HttpResponseMessage response)
    {
        var header = response.Headers.RetryAfter;
        var requested = header?.Delta ?? (header?.Date - time.GetUtcNow());
        // After 429 the server has done nothing. After a server error a write may have been applied.
        var isRetried =
            response.StatusCode == HttpStatusCode.TooManyRequests
            || ((int)response.StatusCode >= 500 && requested is not null && method == HttpMethod.Get);
        if (!isRetried)
            return null;
        var delay = requested < TimeSpan.Zero ? TimeSpan.Zero : requested ?? DefaultDelay;
        _retries++;
        _totalDelay += delay;
        return _retries <= MaxRetries && _totalDelay <= MaxTotalDelay ? delay : null;
    }
}

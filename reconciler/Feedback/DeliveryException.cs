namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>
/// A commit status or a notification was not delivered. The message contains no URL, token or response body. The inner
/// exception may, so it must not be logged.
/// </summary>
internal sealed class DeliveryException(string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>Whether the same request would fail again.</summary>
    public bool IsPermanent { get; init; }

    /// <summary>The delay that the receiver requested; null if it requested none.</summary>
    public TimeSpan? RetryAfter { get; init; }
}

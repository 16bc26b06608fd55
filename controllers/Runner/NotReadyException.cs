namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// Thrown when a change needs something that is not available yet but may become so, such as a Secret or the last copy
/// of a replica. The change waits as it does for an unreachable Kafka.
/// </summary>
/// <param name="reason">The CamelCase reason for the status.</param>
internal sealed class NotReadyException(string reason, string message, Exception? inner = null)
    : Exception(message, inner)
{
    public string Reason => reason;

    /// <summary>
    /// A fingerprint that changes when the awaited work makes progress; empty if no work is in progress.
    /// </summary>
    public string Progress { get; init; } = "";
}

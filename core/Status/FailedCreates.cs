namespace GitOpsKafka.Core.Status;

/// <summary>
/// Explains why Kubernetes does not create a pod, for example because of a quota or a security context constraint. A
/// StatefulSet reports that only in events. Pure.
/// </summary>
public static class FailedCreates
{
    /// <summary>OpenShift lists every constraint that it tried, which takes kilobytes.</summary>
    private const int MaxMessageLength = 600;

    /// <summary>Returns the message of the latest such event of a StatefulSet, or null if it has none.</summary>
    public static string? FindMessage(KubeObject statefulSet, IEnumerable<KubeObject> events)
    {
        var latest = events
            .Where(item =>
                item.At("reason")?.GetString() == "FailedCreate"
                && item.At("involvedObject", "uid")?.GetString() == statefulSet.Uid
            )
            .MaxBy(item => item.At("lastTimestamp")?.GetString(), StringComparer.Ordinal);
        var message = latest?.At("message")?.GetString()?.ReplaceLineEndings(" ");
        return message is { Length: > MaxMessageLength } ? message[..(MaxMessageLength - 1)] + "…" : message;
    }
}

namespace GitOpsKafka.Worker;

/// <summary>
/// Suppresses repeated messages about an object, so that each reason is reported once instead of in every pass. A
/// reason is repeated after an hour, so that it appears in recent logs. Entries are keyed by object name, which bounds
/// the memory use. Thread-safe.
/// </summary>
internal sealed class MessageDeduplicator(TimeProvider time)
{
    private static readonly TimeSpan RepeatInterval = TimeSpan.FromHours(1);

    private readonly ConcurrentDictionary<ObjectKey, (string Reason, long At)> _lastReported = new();

    /// <returns>False if the same reason was reported for the same object less than an hour ago.</returns>
    public bool IsNew(KubeObject subject, string reason) => IsNew(subject.Key, $"{subject.Uid} {reason}");

    /// <inheritdoc cref="IsNew(KubeObject, string)"/>
    public bool IsNew(ObjectKey subject, string reason)
    {
        if (
            _lastReported.TryGetValue(subject, out var last)
            && last.Reason == reason
            && time.GetElapsedTime(last.At) < RepeatInterval
        )
            return false;
        _lastReported[subject] = (reason, time.GetTimestamp());
        return true;
    }

    /// <summary>Clears the reason of an object whose problem is resolved.</summary>
    public void Clear(KubeObject subject) => Clear(subject.Key);

    /// <inheritdoc cref="Clear(KubeObject)"/>
    public void Clear(ObjectKey subject) => _lastReported.TryRemove(subject, out _);
}

namespace GitOpsKafka.Worker.Runner;

/// <summary>
/// The last known state of the resource that a change belongs to. Every read and write of the change updates it, so
/// that the change does not read what it has just written. Not thread-safe.
/// </summary>
internal sealed class TrackedResource(ObjectKey key)
{
    public ObjectKey Key => key;

    /// <summary>The last known object; null if it did not exist or was not read yet.</summary>
    public KubeObject? Live { get; private set; }

    /// <summary>
    /// Whether <see cref="Live"/> is an assumption that the API server has not confirmed. An assumption may only be
    /// the precondition of a write.
    /// </summary>
    public bool IsAssumed { get; private set; }

    /// <summary>Records a state that may be outdated, such as the one in a watch cache.</summary>
    public void Assume(KubeObject? live) => (Live, IsAssumed) = (live, true);

    /// <summary>Records the response to a read or a write.</summary>
    public void Confirm(KubeObject? live) => (Live, IsAssumed) = (live, false);

    /// <summary>Returns an observation that contains only this resource.</summary>
    public ObservedState ToObservedState() => UncachedObserver.ToObservedState(key, Live);

    /// <summary>
    /// Returns the outcome of the request if a later commit was already applied, and otherwise null. The sequence
    /// numbers of different sources are not comparable.
    /// </summary>
    public Outcome.Superseded? FindNewerCommit(PlatformEvent.ChangeRequested request)
    {
        // A resource that has left Git keeps the sequence number of its last commit.
        if (request.Cause.IsHandApplied && Live?.Label(MetadataKeys.Source) is null)
            return null;
        var commit = request.Cause.Commit;
        var isSameSource = (Live?.Label(MetadataKeys.Source) ?? commit.SourceLabel) == commit.SourceLabel;
        if (!isSameSource || !long.TryParse(Live?.Annotation(MetadataKeys.Sequence), out var sequence))
            return null;
        return sequence > commit.Sequence ? new Outcome.Superseded(sequence) : null;
    }
}

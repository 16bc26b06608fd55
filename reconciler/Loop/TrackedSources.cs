using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>The sources that this process tracks. Thread-safe.</summary>
internal sealed class TrackedSources
{
    private ImmutableSortedDictionary<ResourceKey, RevisionTracker> _all = ImmutableSortedDictionary<
        ResourceKey,
        RevisionTracker
    >.Empty;

    /// <summary>The tracker of each source, ordered by key.</summary>
    public IEnumerable<RevisionTracker> All => _all.Values;

    /// <summary>
    /// Raised when any input of a source's plan may have changed. A pass is cheap if nothing changed.
    /// </summary>
    public ChangeSignal Changed { get; } = new();

    public void Add(RevisionTracker tracker) =>
        ImmutableInterlocked.Update(ref _all, all => all.SetItem(tracker.Key, tracker));

    /// <summary>Removes a source. Other sources can then adopt the resources that it described.</summary>
    public void Remove(RevisionTracker tracker)
    {
        ImmutableInterlocked.Update(ref _all, all => all.Remove(tracker.Key));
        Changed.Raise();
    }
}

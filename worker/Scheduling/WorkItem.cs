namespace GitOpsKafka.Worker.Scheduling;

/// <summary>An object that a loop reconciles, from its selection until its release. Not thread-safe.</summary>
internal sealed class WorkItem(KubeObject live)
{
    private object? _state;

    /// <summary>The cached object at the start of the current or last reconciliation.</summary>
    public KubeObject Live { get; set; } = live;

    /// <summary>All cached objects at the start of the current reconciliation.</summary>
    public ObservedState Observed { get; set; } = ObservedState.Unknown;

    /// <summary>The write conflicts since the last reconciliation that ended without an exception.</summary>
    public int Conflicts { get; set; }

    public ResourceKey Resource => ResourceKinds.ResourceOf(Live.Key);

    /// <summary>Returns the loop's state for the object. A loop must always use the same type.</summary>
    public T State<T>()
        where T : class, new() => (T)(_state ??= new T());
}

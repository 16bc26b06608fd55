using GitOpsKafka.Clients.Bus.Delivering;

namespace GitOpsKafka.Worker.Runner.Reporting;

/// <summary>
/// Keeps the status of the resources that run pods up to date, including during a change. After an input of the status
/// has changed, it computes the status from the caches and writes it if it differs.
/// </summary>
internal abstract class StatusLoop(
    WorkTracker workTracker,
    WorkerAssignment assignment,
    StatusWriter status,
    PodProblemLoop podProblems
) : ControlLoop
{
    /// <summary>The delay that coalesces a burst of watch events into one write.</summary>
    public static readonly TimeSpan DebounceDelay = TimeSpan.FromMilliseconds(100);

    protected WorkTracker WorkTracker => workTracker;

    public override bool Selects(KubeObject live, ObservedState observed) => true;

    public override void Subscribe(Action<Predicate<KubeObject>> trigger)
    {
        workTracker.Changed += OnChanged;
        podProblems.Changed += OnChanged;
        status.Conflicts?.Changed += rejected => trigger(live => rejected.IsOwnedBy(live.Uid));

        void OnChanged(ResourceKey resource)
        {
            if (Settings.Types.Any(type => type.Kind == resource.Kind))
                trigger(live => ResourceKinds.ResourceOf(live.Key) == resource);
        }
    }

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        if (StatusOf(item.Live, item.Observed, status.Now) is { } desired)
            await status.WriteIfUnchangedAsync(item.Live, desired, cancellationToken);
        return LoopResult.Done;
    }

    /// <param name="isInput">Selects the types on whose objects a status depends.</param>
    protected static LoopSettings SettingsFor(ImmutableArray<ResourceType> types, Predicate<ResourceType> isInput) =>
        new("update the status of", types)
        {
            RunsOnEveryWorker = true,
            Debounce = DebounceDelay,
            Watches = isInput,
        };

    /// <summary>Returns the status of a resource, or null if this worker must not write it.</summary>
    protected abstract object? StatusOf(KubeObject live, ObservedState observed, DateTimeOffset now);

    /// <summary>
    /// Returns whether this worker owns the resource. Only the owner writes its status, because other workers know less
    /// and two writers would overwrite each other forever.
    /// </summary>
    protected bool IsOwned(KubeObject live)
    {
        var key = ResourceKinds.ResourceOf(live.Key);
        if (assignment.Owns(key))
            return true;

        // Discard the local state, which would be outdated if the resource is reassigned to this worker.
        if (workTracker.Get(key) is { } outdated)
            workTracker.Remove(key, outdated);
        return false;
    }
}

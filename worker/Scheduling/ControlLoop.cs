namespace GitOpsKafka.Worker.Scheduling;

/// <summary>
/// Background work that is done for one object at a time, such as a health check. The <see cref="WorkQueue"/> decides
/// when it runs. Objects run concurrently, but the reconciliations of one object never overlap. See decision 0069.
/// </summary>
internal abstract class ControlLoop
{
    /// <summary>The name of the class. It is a metric label, so it must not change.</summary>
    public string Name => GetType().Name;

    public abstract LoopSettings Settings { get; }

    /// <summary>
    /// Returns whether the loop has work for an object. The queue calls it whenever the object changes, so it must
    /// be fast. The result may depend on the parent only with <see cref="LoopSettings.ParentTrigger"/>.
    /// </summary>
    public virtual bool Selects(KubeObject live, ObservedState observed) => !live.IsTerminating;

    /// <summary>Returns the resource whose worker reconciles an object, or null if there is none.</summary>
    public virtual ResourceKey? OwnerOf(KubeObject live) => ResourceKinds.ResourceOf(live.Key);

    /// <summary>
    /// Returns whether a change of an object, of its parent or of the assignment starts a reconciliation. By default, a
    /// loop with an interval waits for that interval.
    /// </summary>
    /// <param name="previous">What the last reconciliation saw; null if the object has just been selected.</param>
    public virtual bool IsTriggeredBy(KubeObject? previous, KubeObject live) => Settings.Interval is null;

    /// <summary>Narrows <see cref="LoopSettings.Watches"/> to the changes that matter for one object.</summary>
    public virtual bool DependsOn(KubeObject live, ObjectKey changed) => true;

    /// <summary>Connects the inputs that are not in the watch caches.</summary>
    /// <param name="trigger">Starts a reconciliation of the selected objects that match. Thread-safe.</param>
    public virtual void Subscribe(Action<Predicate<KubeObject>> trigger) { }

    /// <summary>
    /// Reconciles one object. After an exception, the queue retries with backoff. It logs a conflict only if it
    /// persists, because a conflict is the normal result of a conditional write.
    /// </summary>
    /// <param name="cancellationToken">Canceled only when the process stops.</param>
    public abstract Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken);

    /// <summary>
    /// Discards what the loop holds for an object outside of its item. The queue calls it after the last
    /// reconciliation, when the object is deleted, replaced, reassigned or no longer selected, or the process stops.
    /// </summary>
    public virtual Task ReleaseAsync(WorkItem item) => Task.CompletedTask;
}

using GitOpsKafka.Worker.Sla;

namespace GitOpsKafka.Worker.Runner;

/// <summary>
/// The state of one attempt to apply or delete a resource, from its start to its outcome. Not thread-safe; held only in
/// memory.
/// </summary>
internal abstract class Run(RunContext context)
{
    private readonly List<Effect> _written = [];

    public PlatformEvent.ChangeRequested Request => context.Request;

    public TrackedResource Resource => context.Resource;

    /// <summary>The wait for the servers of the resource's parent. Calls to those servers go through it.</summary>
    public DependencyWait Dependency => context.Dependency;

    /// <summary>The steps that this run has completed, one line each. No decision may depend on their text.</summary>
    public List<string> CompletedSteps { get; } = [];

    /// <summary>The descriptions of the writes that have passed the <see cref="WritePreflight"/>.</summary>
    public HashSet<string> CheckedWrites { get; } = new(StringComparer.Ordinal);

    /// <summary>The names of the PVCs that a replacement deletes after its last chance to stop.</summary>
    public HashSet<string> ReplacedVolumes { get; } = new(StringComparer.Ordinal);

    public ChangeImpact Impact { get; } = new();

    /// <summary>Whether the run may end in favor of a newer change of the same resource.</summary>
    public virtual bool CanBeSuperseded => true;

    /// <summary>Whether a newer change of the same resource is queued, and the run may end in its favor.</summary>
    public bool IsSuperseded => SupersededToken.IsCancellationRequested && CanBeSuperseded;

    public CancellationToken SupersededToken => context.SupersededToken;

    public DateTimeOffset StartedAt => context.StartedAt;

    /// <summary>
    /// When a fetch last confirmed the change; null after a wait for a dependency. The request itself does not count,
    /// because the fetch that caused it can be much older.
    /// </summary>
    public DateTimeOffset? ConfirmedAt { get; set; }

    /// <summary>The controller that takes the steps.</summary>
    public IKindController? Controller { get; set; }

    /// <summary>Returns the recorded effects of one type.</summary>
    public IEnumerable<T> Written<T>()
        where T : Effect => _written.OfType<T>();

    /// <summary>Returns the event that reports a step of this change.</summary>
    public PlatformEvent.ChangeProgressed ProgressOf(string step, int done, int total) =>
        new(Request.ChangeId, Request.Resource, step, done, total);

    public void Record(Effect effect)
    {
        _written.Add(effect);
        CompletedSteps.Add(effect.Describe());
    }

    /// <summary>Records an effect that a later step may repeat, unless it is already recorded.</summary>
    public void RecordOnce(Effect effect)
    {
        if (RecordOnce(effect.Describe()))
            _written.Add(effect);
    }

    /// <summary>Adds a line to the outcome, unless it is already there.</summary>
    /// <returns>Whether it was added.</returns>
    public bool RecordOnce(string step)
    {
        if (CompletedSteps.Contains(step))
            return false;
        CompletedSteps.Add(step);
        return true;
    }
}

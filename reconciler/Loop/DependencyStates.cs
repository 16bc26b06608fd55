namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// The availability of each Kafka cluster, schema registry and Connect cluster. <see cref="DependencyMonitor"/> writes
/// it, and the passes of all sources read it. Thread-safe.
/// </summary>
internal sealed class DependencyStates
{
    private readonly ConcurrentDictionary<ResourceKey, DependencyState> _states = new();

    public DependencyState this[ResourceKey dependency]
    {
        get => _states.GetValueOrDefault(dependency, DependencyState.Unknown);
        set => _states[dependency] = value;
    }

    public void Remove(ResourceKey dependency) => _states.TryRemove(dependency, out _);
}

/// <summary>The state of one dependency. Times are timestamps of the process's clock. Immutable.</summary>
internal sealed record DependencyState
{
    /// <summary>The state before the first probe has ended.</summary>
    public static DependencyState Unknown { get; } = new();

    /// <summary>The last probe failed.</summary>
    public bool IsDown { get; init; }

    /// <summary>When the current series of successful probes began; null if the last probe did not succeed.</summary>
    public long? UpSince { get; init; }

    /// <summary>When a probe last succeeded after a failed one; null if that has not happened.</summary>
    public long? RecoveredAt { get; init; }

    /// <summary>When a new generation of the resource last became Ready; null if that has not been observed.</summary>
    public long? RolledOutAt { get; init; }
}

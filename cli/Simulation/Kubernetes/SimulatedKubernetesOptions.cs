namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>Configures the simulated API server. Immutable.</summary>
public sealed record SimulatedKubernetesOptions
{
    /// <summary>How often an idle watch sends a bookmark.</summary>
    /// <value>Defaults to null, which sends none, so that an idle simulation sets no timers.</value>
    public TimeSpan? BookmarkInterval { get; init; }

    /// <summary>The delay between the deletion of an owner and the deletion of its dependents.</summary>
    /// <value>Defaults to zero, which deletes them in the same call.</value>
    public TimeSpan GarbageCollectionDelay { get; init; }
}

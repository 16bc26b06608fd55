namespace GitOpsKafka.Core.Kinds.Clusters.Status.Checks;

/// <summary>The thresholds at which a health check fails. Immutable.</summary>
public sealed record HealthThresholds
{
    /// <value>The used fraction of a file system with log directories, from 0 to 1. The default is 0.8.</value>
    public double MaxDiskUsage { get; init; } = 0.8;

    /// <value>
    /// The maximum time since a voter was last caught up. The default is 10 seconds. A healthy voter lags by at most
    /// one second.
    /// </value>
    public TimeSpan MaxVoterLag { get; init; } = TimeSpan.FromSeconds(10);
}

using GitOpsKafka.Reconciler.Git;

namespace GitOpsKafka.Benchmarks.Commits;

/// <summary>The installation that a <see cref="CommitPlatform"/> runs. Immutable.</summary>
internal sealed record PlatformSetup
{
    /// <summary>The manifest of the first commit.</summary>
    public string Cluster { get; init; } = CommitManifests.Cluster;

    /// <summary>The address of the cluster in each namespace; null for one cluster on the real broker.</summary>
    public IReadOnlyDictionary<string, string>? Clusters { get; init; }

    /// <summary>The number of reconcilers, and of workers.</summary>
    public int Replicas { get; init; } = 1;

    /// <summary>The number of webhooks. They watch the resources, but the API server does not call them.</summary>
    public int Webhooks { get; init; }

    /// <summary>The memory limit of each container. The default is that of a reconciler and a worker.</summary>
    public int MemoryLimitMiB { get; init; } = 512;

    public int MaxFiles { get; init; } = new GitSourceOptions().MaxFiles;
}

namespace GitOpsKafka.Core.Canary;

/// <summary>What the canary needs to know about a cluster. Immutable.</summary>
/// <param name="Brokers">The desired number of brokers.</param>
/// <param name="MinInSyncReplicas">The <c>min.insync.replicas</c> of the cluster.</param>
public sealed record CanaryTarget(int Brokers, int MinInSyncReplicas)
{
    internal const int UsualReplicationFactor = 3;

    /// <summary>The replication factor of the canary topic.</summary>
    public int ReplicationFactor => Math.Min(Brokers, Math.Max(UsualReplicationFactor, MinInSyncReplicas + 1));

    /// <summary>Whether a broker has ever responded. Otherwise the cluster is still being created.</summary>
    public bool HasStarted { get; init; }

    /// <summary>Whether at least one broker pod is ready.</summary>
    public bool HasReadyBroker { get; init; }

    /// <summary>Whether exactly the desired pods exist, and all are ready.</summary>
    public bool AreNodesReady { get; init; }

    /// <summary>Whether a pod must still restart.</summary>
    public bool HasOutdatedNodes { get; init; }

    /// <summary>Whether a change is adding or removing brokers.</summary>
    public bool IsScaling { get; init; }

    /// <summary>Whether a requested rebalance or drain is not complete.</summary>
    public bool IsRebalancing { get; init; }

    /// <summary>The brokers that must not receive replicas, because they have none.</summary>
    public ImmutableSortedSet<int> UnusedBrokers { get; init; } = [];

    public bool IsSuspended { get; init; }

    /// <summary>
    /// The pinned ID of a cluster that someone else runs; null for a cluster that GitOpsKafka runs.
    /// </summary>
    public string? ExternalClusterId { get; init; }

    /// <summary>Says whether the canary may place replicas and leaders, and may delete its topic.</summary>
    public ServerPolicy Policy => ExternalClusterId is null ? ServerPolicy.Own : ExternalPolicy.Unknown;
}

namespace GitOpsKafka.Worker.Clusters.Nodes;

/// <summary>The deletions of pods that no user can delay.</summary>
internal enum ShutdownExemption
{
    /// <summary>The PVCs of the node may already be deleted. The safety checks still apply.</summary>
    BegunReplacement,

    /// <summary>Kafka reports nothing without a controller, and these brokers prevent its election.</summary>
    ForcedRollback,
}

using GitOpsKafka.Core.Kinds.Clusters.Nodes;

namespace GitOpsKafka.Core.Kinds.Clusters.Rolling;

/// <summary>The next action of a rolling restart. A closed hierarchy. Immutable.</summary>
public abstract record RollingRestartAction
{
    private RollingRestartAction() { }

    /// <summary>Restarts pods.</summary>
    /// <param name="Pods">One or more pods, which restart concurrently.</param>
    public sealed record Restart(ImmutableArray<PodView> Pods) : RollingRestartAction;

    /// <summary>
    /// Only Kafka can report whether a node can restart safely. The caller must query it and decide again.
    /// </summary>
    public sealed record QueryHealth : RollingRestartAction;

    /// <summary>No node can restart yet.</summary>
    /// <param name="Reason">One line that names what to wait for.</param>
    public sealed record Wait(string Reason) : RollingRestartAction
    {
        /// <summary>
        /// A description of the replicas' progress; empty if the wait is not for replicas. The text changes when there
        /// is progress.
        /// </summary>
        public string Progress { get; init; } = "";

        /// <summary>Whether the user requested the wait. Such a wait has no progress deadline.</summary>
        public bool IsIntentional { get; init; }

        /// <summary>The cause of an intentional wait and its way out; null for other waits.</summary>
        public string? Remedy { get; init; }

        /// <summary>Returns a wait that reports how many replicas are not in sync, if there are any.</summary>
        public static Wait WithReplicaProgress(string reason, ImmutableArray<PartitionHealth> partitions)
        {
            var outOfSync = partitions.Sum(partition =>
                partition.Partition.Replicas.Length - partition.Partition.InSyncReplicas.Length
            );
            return new Wait(reason)
            {
                Progress = outOfSync == 0 ? "" : $"{Print.Count(outOfSync, "replica")} not in sync",
            };
        }
    }

    public sealed record Done : RollingRestartAction;
}

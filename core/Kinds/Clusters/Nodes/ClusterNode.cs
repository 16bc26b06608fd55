namespace GitOpsKafka.Core.Kinds.Clusters.Nodes;

/// <summary>A node of a cluster that has a pod. Immutable.</summary>
/// <param name="NodeId">The Kafka node id.</param>
public sealed record ClusterNode(PodView Pod, int NodeId, bool IsBroker)
{
    /// <summary>
    /// Whether the node is configured as a KRaft voter. Only the quorum reports whether it currently is one.
    /// </summary>
    public bool IsVoter { get; init; }

    /// <summary>
    /// Whether the node is a broker whose pod is terminating and will not be replaced. If its machine no longer exists,
    /// the pod remains until it is deleted manually.
    /// </summary>
    public bool IsBeingRemoved { get; init; }

    /// <summary>Returns the pod name and, if the node is down, the reason.</summary>
    public string Describe()
    {
        if (Pod.IsMachineNotReady)
            return $"{Pod.Name} (its machine {Pod.NodeName} is not ready)";
        return Pod.FailureReason is { } reason ? $"{Pod.Name} ({reason})" : Pod.Name;
    }
}

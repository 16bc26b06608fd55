using GitOpsKafka.Core.Kinds.Clusters.Nodes;

namespace GitOpsKafka.Core.Kinds.Clusters.Rolling;

/// <summary>
/// The progress of a rolling restart. It is derived only from the nodes, so a worker that resumes the restart continues
/// the count. Immutable.
/// </summary>
/// <param name="Total">The number of nodes in the roles that have a node to restart.</param>
/// <param name="Remaining">The number of nodes that must restart and are not terminating yet.</param>
public sealed record RollingRestartProgress(int Total, int Remaining)
{
    /// <param name="order">The names of the pods that must restart.</param>
    public static RollingRestartProgress Of(ImmutableArray<string> order, ClusterNodes nodes)
    {
        var remaining = nodes.Nodes.Where(node => !node.Pod.IsTerminating && order.Contains(node.Pod.Name)).ToList();
        return new RollingRestartProgress(
            nodes
                .Roles.Where(role => remaining.Exists(node => node.IsBroker == role.IsBroker))
                .Sum(role => Math.Max(role.Desired, role.Existing)),
            remaining.Count
        );
    }
}

using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Requests;

namespace GitOpsKafka.Core.Kinds.Clusters.Monitoring;

/// <summary>
/// Derives from the live objects when a change began, so that a worker that resumes the change finds the same time.
/// Pure.
/// </summary>
public static class ChangeStart
{
    /// <summary>The time that a node is assumed to need for its shutdown, before its new pod is created.</summary>
    private static readonly TimeSpan ShutdownTime = TimeSpan.FromMinutes(2);

    /// <summary>
    /// Returns when a worker wrote the change to the resource, or null if no worker has. A requested rebalance is not
    /// written, so it begins with its request.
    /// </summary>
    /// <param name="isWritten">Whether the change is the one that last wrote the resource.</param>
    public static DateTimeOffset? Of(
        KubeObject live,
        ObservedState observed,
        PlatformEvent.ChangeRequested request,
        bool isWritten
    )
    {
        if (isWritten)
            return FieldOwners.LastWriteTime(live, $"metadata.annotations[{MetadataKeys.DesiredHash}]");
        return request.Deltas.Any(delta => delta.Path == ClusterRequest.Rebalance.Path)
            ? OfRebalance(live, observed)
            : null;
    }

    /// <summary>Returns when the current rebalance was requested, or null if there is no request.</summary>
    public static DateTimeOffset? OfRebalance(KubeObject? live, ObservedState observed) =>
        ClusterRequest.Rebalance.PendingIn(live, observed).FirstOrDefault()?.Spec.RequestedAt;

    /// <summary>
    /// Returns when a rolling restart began to affect clients. It is the same for all commits that continue the
    /// restart.
    /// </summary>
    /// <param name="outdated">The names of the pods that must still restart.</param>
    /// <param name="changeStart">The start of the current change.</param>
    /// <returns>
    /// Null if the restart has replaced no pod yet. That is also the case after a commit that corrects or reverts the
    /// restart, because the pod that restarted last is then outdated again.
    /// </returns>
    public static DateTimeOffset? OfRestart(
        KubeObject live,
        ClusterNodes nodes,
        ImmutableArray<string> outdated,
        ObservedState observed,
        DateTimeOffset changeStart
    )
    {
        // Kubernetes records whole seconds.
        var workBegan = DateTimeOffset.FromUnixTimeSeconds(changeStart.ToUnixTimeSeconds());
        if (live.IsConditionTrue("Reconciling") && live.ConditionSince("Reconciling") is { } since && since < workBegan)
            workBegan = since;

        var created = nodes.Nodes.ToLookup(
            node => outdated.Contains(node.Pod.Name),
            node =>
                observed
                    .Find(new ObjectKey(ResourceType.Pods, live.Key.Namespace, node.Pod.Name))
                    ?.At("metadata", "creationTimestamp")
                    ?.GetDateTimeOffset()
        );
        var newestOutdated = created[true].Max();
        if (created[false].Where(time => time > newestOutdated && time >= workBegan).Min() is not { } firstReplaced)
            return null;
        var earliest = changeStart < firstReplaced ? changeStart : workBegan;
        return firstReplaced - ShutdownTime > earliest ? firstReplaced - ShutdownTime : earliest;
    }
}

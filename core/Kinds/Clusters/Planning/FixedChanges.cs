using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>Builds the changes of a cluster that no edit of its manifest causes, and whose ID is fixed. Pure.</summary>
internal static class FixedChanges
{
    /// <summary>Returns the change that performs the record of a request.</summary>
    public static Change ForRequest(
        ResourceDifference difference,
        string id,
        KafkaOperation record,
        ImmutableArray<Effect> effects
    )
    {
        var cause = record.Action is { } action
            ? new Cause.FromKubectl(difference.Commit, [MetadataKeys.WorkerManager]) { Reason = action.Reason }
            : new Cause.FromKubectl(difference.Commit, record.Spec.RequestedBy is { } managers ? [managers] : []);
        var delta = Comparison.Delta(OperationType.Of(record)!.Path, null, record.Spec.Target);
        return Create(difference, id, cause, delta, effects);
    }

    /// <summary>Returns the change that makes an upgrade, a migration or the ACLs final.</summary>
    /// <param name="status">The field of the status that the change advances.</param>
    /// <returns>Null if the nodes are not settled, or if another change is being continued.</returns>
    public static Change? ForFinalization(
        ResourceDifference difference,
        KafkaCluster cluster,
        ObservedState observed,
        string id,
        FieldDelta status,
        Effect effect
    )
    {
        if (!ClusterNodes.Of(cluster, observed).IsSettled || (difference.ChangeId ?? id) != id)
            return null;
        var moves = RebalancePlanning.ConcurrentEffects(difference.Live, cluster, observed);
        var change = Create(difference, id, difference.DesiredStateCause, status, [effect, .. moves]);
        return change with { IsFinalization = true };
    }

    private static Change Create(
        ResourceDifference difference,
        string id,
        Cause cause,
        FieldDelta delta,
        ImmutableArray<Effect> effects
    )
    {
        var (key, desired) = (difference.Desired.Key, difference.Desired);
        return new Change(
            id,
            key,
            ChangeOperation.Update,
            cause,
            desired,
            desired.Manifest.Json,
            [delta],
            effects,
            Blocked: null
        )
        {
            HasFixedId = true,
        };
    }
}

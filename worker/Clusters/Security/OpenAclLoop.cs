using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Security;

namespace GitOpsKafka.Worker.Clusters.Security;

/// <summary>
/// Removes the <see cref="OpenAcls"/> that have outlived their record. A KafkaCluster that is recreated during a
/// security change finds them on its retained volumes. The loop checks a cluster once, when it has a ready broker.
/// </summary>
internal sealed class OpenAclLoop(OpenAclWriter openAcls, UncachedObserver observer) : ClusterLoop
{
    public override LoopSettings Settings { get; } = new("check the ACLs of", ResourceKinds.Clusters);

    public override bool Selects(KubeObject live, ObservedState observed) =>
        base.Selects(live, observed) && MustEnforce(live) && live.Status.Number("readyBrokers") > 0;

    public override bool IsTriggeredBy(KubeObject? previous, KubeObject live) => previous is null;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        // The cache may not show a record yet, which precedes the ACLs.
        if (
            await openAcls.ExistAsync(item.Resource, cancellationToken)
            && await observer.GetLiveAsync(item.Resource, cancellationToken) is { } live
            && MustEnforce(live)
        )
            await openAcls.RemoveAsync(item.Resource, cancellationToken);
        return LoopResult.Done;
    }

    private static bool MustEnforce(KubeObject live) =>
        ReadableClusters.Read(live) is { Spec: { Zookeeper: null, Authorization.ClassName: null } } cluster
        && SecurityRecord.Of(cluster) is null
        && SecurityPhases.OfLive(cluster) == SecurityPhase.Enforced;
}

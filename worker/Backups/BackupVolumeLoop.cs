using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Worker.Clusters.Nodes;

namespace GitOpsKafka.Worker.Backups;

/// <summary>Protects the PVC of each KafkaBackup like a retained PVC. See <see cref="ProvidedClaims"/>.</summary>
internal sealed class BackupVolumeLoop(IKubernetesApi kubernetes, VolumePolicyWriter policies) : ControlLoop
{
    /// <summary>The cache has only the PVCs with a label, so no event reports that a user has created this one.</summary>
    private static readonly TimeSpan MissingClaimInterval = TimeSpan.FromSeconds(30);

    public override LoopSettings Settings { get; } =
        new("retain the volume of", ResourceKinds.Backups)
        {
            Watches = type => type == ResourceType.PersistentVolumeClaims || type == ResourceType.StatefulSets,
        };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        !live.IsTerminating && ClaimOf(live) is not null;

    public override bool DependsOn(KubeObject live, ObjectKey changed) =>
        changed == ClaimOf(live) || changed == BackupRenderer.StatefulSetKeyOf(ResourceKinds.ResourceOf(live.Key));

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var key = ClaimOf(item.Live)!;
        if (item.Observed.Find(key) is { } labeled)
            return await policies.ReconcileAsync(item, [(labeled, ReclaimPolicy.Retain)], cancellationToken);
        if (item.Observed.Find(BackupRenderer.StatefulSetKeyOf(item.Resource)) is not { } statefulSet)
            return LoopResult.Done;

        var claims = await kubernetes.ListAsync(key.Type, key.Namespace, null, cancellationToken);
        if (claims.Items.FirstOrDefault(claim => claim.Key == key) is { } unlabeled)
        {
            var patch = ProvidedClaims.ToPatch(unlabeled, statefulSet);
            if (ProvidedClaims.IsLabeling(patch, unlabeled, statefulSet))
                await kubernetes.ApplyAsync(patch, ApplyOptions.WorkerPatch, cancellationToken);
        }

        return LoopResult.After(MissingClaimInterval);
    }

    private static ObjectKey? ClaimOf(KubeObject backup) =>
        backup.At("spec", "storage", "volume")?.Text("claimName") is { } name
            ? new ObjectKey(ResourceType.PersistentVolumeClaims, backup.Key.Namespace, name)
            : null;
}

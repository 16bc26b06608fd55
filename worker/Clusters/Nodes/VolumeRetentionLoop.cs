using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;

namespace GitOpsKafka.Worker.Clusters.Nodes;

/// <summary>Gives the PersistentVolumes of each cluster the policy of <see cref="RetainedVolumes"/>.</summary>
internal sealed class VolumeRetentionLoop(VolumePolicyWriter policies, ClusterLossGuard losses) : ClusterLoop
{
    public override LoopSettings Settings { get; } =
        new("retain the volumes of", ResourceKinds.Clusters)
        {
            Watches = type => type == ResourceType.PersistentVolumeClaims,
        };

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var volumes = RetainedVolumes.PoliciesOf(item.Live, item.Observed).ToList();
        // A cluster outside Git exists before its first change has checked the marks.
        if (item.Live.Annotation(MetadataKeys.DesiredHash) is not null)
            await losses.UnmarkVolumesAsync(volumes.Select(volume => volume.Claim), cancellationToken);
        return await policies.ReconcileAsync(item, volumes, cancellationToken);
    }
}

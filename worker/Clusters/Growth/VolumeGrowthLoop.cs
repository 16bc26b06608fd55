using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Growth;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Clusters.Automation;

namespace GitOpsKafka.Worker.Clusters.Growth;

/// <summary>Requests larger PVCs for the volumes that are filling up or are full.</summary>
internal sealed class VolumeGrowthLoop(AutomationContext context, DiskHistory disks, StatusWriter status)
    : AutomationLoop(AutomationFeature.VolumeGrowth, context)
{
    public override LoopSettings Settings { get; } =
        new("check the volumes of", ResourceKinds.Clusters) { Interval = TimeSpan.FromSeconds(5) };

    protected override bool RunsConcurrently => true;

    protected override async Task<Advice?> AdviseAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var volumes = GrowingVolume.Of(ReadableClusters.Read(item.Live), item.Observed);
        var live = await status.WriteRecordAsync(
            item.Live,
            OfflineVolume.Field,
            current =>
                volumes
                    .Select(volume => OfflineVolume.Update(current, volume, TrendOf(current, volume)))
                    .OfType<OfflineVolume>()
                    .ToList(),
            cancellationToken
        );
        var requested = GrowthRequest.PendingIn(item.Live, item.Observed);
        var needs = new List<GrowthNeed>();
        foreach (var volume in volumes)
        {
            if (volume.Pvc is null || requested.Contains(volume.Name) || FindNeed(live, volume) is not { } need)
                continue;
            var obstacle = need.Obstacle ?? await FindClassObstacleAsync(volume, cancellationToken);
            // A node that is starting may have found space since its crash.
            if (obstacle is not null || volume is not { Policy.Mode: AutomationMode.Apply, Node.Pod.IsStarting: true })
                needs.Add(need with { Obstacle = obstacle });
        }

        return GrowthNeed.Advise(needs);
    }

    /// <summary>The planner discards what the spec no longer allows.</summary>
    protected override bool MustWithdraw(WorkItem item, KafkaOperation record) => false;

    private DiskTrend? TrendOf(KubeObject live, GrowingVolume volume) =>
        volume.Node.IsUp ? disks.Find(live.Uid, volume.Node.Name, volume.LogDir) : null;

    private GrowthNeed? FindNeed(KubeObject live, GrowingVolume volume)
    {
        if (volume.HasStoppedNode)
            return GrowthNeed.OfFull(volume, $"{volume.Node.Name} has crashed on its full volume");
        if (TrendOf(live, volume) is not { } trend)
            return null;
        if (!trend.IsOffline)
            return GrowthNeed.Of(volume, trend);
        if (!trend.MayBeFull || volume.Node.Pod!.RestartFor is not null)
            return null;

        var need = GrowthNeed.OfFull(volume, $"{volume.LogDir} of {volume.Node.Name} is offline and may be full");
        return OfflineVolume.Find(live, volume) is { } offline && offline.Capacity != volume.Capacity
            ? need with
            {
                Obstacle = "you to check the disk, which is still offline after its expansion",
            }
            : need;
    }

    private async Task<string?> FindClassObstacleAsync(GrowingVolume volume, CancellationToken cancellationToken)
    {
        if (volume.StorageClass is not { } name)
            return $"you to replace {volume.Name}, which has no storage class that could expand it";
        var storageClass = await Context.Reader.FindStorageClassAsync(name, cancellationToken);
        return storageClass is null || storageClass.At("allowVolumeExpansion") is { ValueKind: JsonValueKind.True }
            ? null
            : $"allowVolumeExpansion: true on storage class {name}";
    }
}

using System.Text.Json;
using GitOpsKafka.Controllers.Clusters.Automation;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Growth;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Clusters.Growth;

/// <summary>Requests larger PVCs for the volumes that are filling up or are full.</summary>
internal sealed class VolumeGrowthLoop(AutomationContext context, DiskHistory disks)
    : AutomationLoop(AutomationFeature.VolumeGrowth, context)
{
    public override LoopSettings Settings { get; } =
        new("check the volumes of", ResourceKinds.Clusters) { Interval = TimeSpan.FromSeconds(5) };

    protected override bool RunsConcurrently => true;

    protected override async Task<Advice?> AdviseAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var requested = GrowthRequest.PendingIn(item.Live, item.Observed);
        var needs = new List<GrowthNeed>();
        foreach (var volume in GrowingVolume.Of(ReadableClusters.Read(item.Live), item.Observed))
        {
            if (volume.Pvc is null || requested.Contains(volume.Name) || FindNeed(item, volume) is not { } need)
                continue;
            var obstacle = need.Obstacle ?? await FindClassObstacleAsync(volume, cancellationToken);
            // A node that is starting may have found space since its crash.
            if (obstacle is not null || volume is not { Policy.Mode: AutomationMode.Apply, Node.Pod.IsStarting: true })
                needs.Add(need with { Obstacle = obstacle });
        }

        return GrowthNeed.Advise(needs);
    }

    /// <summary>The planner discards what the spec no longer allows.</summary>
    protected override bool MustWithdraw(WorkItem item, PendingRequest request) => false;

    private GrowthNeed? FindNeed(WorkItem item, GrowingVolume volume)
    {
        if (volume.HasStoppedNode)
            return GrowthNeed.OfFull(volume, $"{volume.Node.Name} has crashed on its full volume");
        if (!volume.Node.IsUp || disks.Find(item.Live.Uid, volume.Node.Name, volume.LogDir) is not { } trend)
            return null;

        var offlineAt = item.State<OfflineVolumes>().Capacities;
        if (!trend.IsOffline)
        {
            if (trend.Usage is not null)
                offlineAt.Remove(volume.Name);
            return GrowthNeed.Of(volume, trend);
        }

        offlineAt.TryAdd(volume.Name, volume.Capacity);
        var reason = $"{volume.LogDir} of {volume.Node.Name} is offline and may be full";
        var hasGrown =
            offlineAt[volume.Name] != volume.Capacity
            || (trend.Usage is null && volume.Pvc!.Annotation(GrowingVolume.GrownOfflineAnnotation) is not null);
        if (!trend.MayBeFull || volume.Node.Pod!.RestartFor is not null)
            return null;
        var need = GrowthNeed.OfFull(volume, reason);
        return hasGrown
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

    /// <summary>Kafka reports a full disk like a broken one, so an offline volume grows only once.</summary>
    private sealed class OfflineVolumes
    {
        /// <summary>The capacity with which each PVC went offline.</summary>
        public Dictionary<string, Quantity> Capacities { get; } = new(StringComparer.Ordinal);
    }
}

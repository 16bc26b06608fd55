using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;

namespace GitOpsKafka.Core.Kinds.Clusters.Volumes;

/// <summary>Plans how the removed volumes of a cluster are emptied and released. Pure.</summary>
public static class VolumeRetirement
{
    /// <summary>Returns the write that records the release, after which the pods are rendered without the volumes.</summary>
    public static Effect PlanRelease(ClusterEffect.RetireVolumes effect, KafkaCluster cluster, ObservedState observed)
    {
        cluster = BrokerScaling.WithExistingBrokers(cluster, observed);
        var volumes = cluster.Layout.Volumes.SetItem(
            effect.StatefulSet,
            cluster.Layout.Volumes[effect.StatefulSet].Release()
        );
        var released = cluster with { Layout = cluster.Layout with { Volumes = volumes } };
        var role = new ClusterIdentity(released, "").Roles.First(role => role.Name == effect.StatefulSet);
        return ClusterObjects
            .Of(released, observed.Find(ResourceKinds.ObjectOf(cluster.Key))!.Uid, observed)
            .Outdated.First(child => child.Desired.Key == role.ConfigMapKey)
            .ToEffect();
    }

    /// <param name="cluster">The desired cluster with its layout.</param>
    /// <param name="restarts">The restarts that are already due.</param>
    internal static IEnumerable<Effect> Plan(
        KafkaCluster cluster,
        string uid,
        ClusterEffect.RestartNodes? restarts,
        ObservedState observed
    )
    {
        if (cluster.Layout.Volumes.IsEmpty)
            yield break;
        var placement = ScalePlan.PlacementOf(cluster, uid, observed);
        foreach (var role in new ClusterIdentity(cluster, uid).Roles)
        {
            if (role.RemovedVolumes.Retiring.Count > 0)
                yield return PlanRole(role, restarts?.Pods ?? [], placement, observed);
            foreach (var pvc in RemovedVolumes.FindPvcsToDelete(role, observed))
                yield return new Effect.DeleteObject(pvc.Key, pvc.Uid) { RetainsData = true };
        }
    }

    /// <summary>Blocks a removal whose replicas cannot move. After its start, the worker waits instead.</summary>
    internal static BlockReason? CheckFit(IEnumerable<Effect> effects)
    {
        var brokers = effects
            .OfType<ClusterEffect.RetireVolumes>()
            .Where(effect => !effect.HasStarted)
            .SelectMany(effect => effect.Brokers)
            .ToList();
        if (brokers.Find(broker => broker.Plan?.BytesWithoutRoom > 0) is { } full)
            return new BlockReason(
                "VolumesTooSmall",
                $"the remaining volumes have no room for {full.DescribeShortage()}"
            );
        return
            brokers
                .SelectMany(broker => broker.Plan?.Moves ?? [])
                .FirstOrDefault(move => !LogDirPlanner.CanMove(move.Partition))
                is { } stuck
            ? new BlockReason(
                "StorageChange",
                $"the name of {stuck.Partition} is too long for a move between volumes; replace the pool instead"
            )
            : null;
    }

    private static ClusterEffect.RetireVolumes PlanRole(
        NodeRoleView role,
        ImmutableArray<string> outdated,
        KafkaPlacementView? placement,
        ObservedState observed
    )
    {
        ImmutableSortedSet<int> volumes = [.. role.RemovedVolumes.RetiringIds];
        var recorded = RemovedVolumes.RecordedIn(observed.FindIfObserved(role.ConfigMapKey));
        var pods = PodView.FindByRole(role, observed).ToList();
        var unaffected = pods.Where(pod => !pod.Volumes.Overlaps(volumes)).Select(pod => pod.Ordinal);
        var ordinals = role.Ordinals.Except(unaffected).ToList();
        ImmutableArray<VolumeDrain> brokers = role.IsBroker
            ? [.. ordinals.Intersect(role.DesiredOrdinals).Select(ordinal => PlanBroker(role, ordinal, placement))]
            : [];
        return new ClusterEffect.RetireVolumes(
            role.Name,
            volumes,
            [.. ordinals.Intersect(role.DesiredOrdinals).Select(role.PodName)],
            brokers
        )
        {
            HasStarted = volumes.IsSubsetOf(recorded.RetiringIds),
            IsUnused =
                ordinals.TrueForAll(HasRestarted)
                && brokers.All(broker => broker is { Plan: not null, IsInUse: false }),
            BytesPerSecond = MoveThrottle.RateLimit(role.Identity.Cluster.Spec.Rebalance),
            ReclaimPolicy = role.Spec.Storage!.ReclaimPolicy,
        };

        // The start script has moved the metadata log of a node that is ready with the current configuration.
        bool HasRestarted(int ordinal) =>
            role.DesiredOrdinals.Contains(ordinal)
            && pods.Find(pod => pod.Ordinal == ordinal) is { IsReady: true, IsTerminating: false } pod
            && pod.ConfigHash == StatefulSetRenderer.ConfigHash(role)
            && !outdated.Contains(pod.Name);
    }

    private static VolumeDrain PlanBroker(NodeRoleView role, int ordinal, KafkaPlacementView? placement)
    {
        var drain = new VolumeDrain(role.IdOffset + ordinal, role.PodName(ordinal));
        if (placement?.FindLogDirs(drain.Broker) is not { } reported)
            return drain;
        var sources = reported.Where(directory => !role.LogDirs.Contains(directory.LogDir.Path)).ToList();
        return drain with
        {
            Plan = LogDirPlanner.Drain(
                sources,
                [.. role.Spec.Storage!.Volumes.Select(volume => ExpectedDirectory(volume, reported))]
            ),
            IsInUse = sources.Count > 0,
            OfflineDirectory = reported.FirstOrDefault(directory => directory.LogDir.IsOffline)?.LogDir.Path,
        };
    }

    /// <summary>Returns the directory of a volume as it will be after the volume is mounted or expanded.</summary>
    private static LogDirContents ExpectedDirectory(Volume volume, ImmutableArray<LogDirContents> reported)
    {
        var path = NodeRoleView.LogDirOf(volume.Id);
        var directory = reported.FirstOrDefault(found => found.LogDir.Path == path)
            ?? new LogDirContents(new LogDirView(path, 0, 0, IsOffline: false), []);
        var disk = directory.LogDir;
        // A file system is a little smaller than its volume, which is no pending expansion.
        var size = (double)volume.Size.Value;
        var growth = disk.TotalBytes < PlacementReader.UsableBytesOf(size) ? (long)size - disk.TotalBytes : 0;
        return directory with
        {
            LogDir = disk with { TotalBytes = disk.TotalBytes + growth, UsableBytes = disk.UsableBytes + growth },
        };
    }
}

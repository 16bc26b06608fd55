using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;

namespace GitOpsKafka.Worker.Clusters.Quorums;

/// <summary>
/// Records in the audit log that a node has another disk than before. A replaced PVC has another UID, and a node whose
/// volume was erased reports another directory id to the quorum. Every worker keeps the ids in memory, and the owner of
/// the cluster publishes the event. Thread-safe for different clusters.
/// </summary>
internal sealed class DiskLossRecorder(
    IEventPublisher publisher,
    WorkerAssignment assignment,
    TimeProvider time,
    ILogger<DiskLossRecorder> logger
)
{
    /// <summary>The id of a disk that is no longer desired. A scale-out may give its node a new disk.</summary>
    private const string Released = "";

    /// <summary>A directory that changes within this time after its PVC was replaced is the same loss.</summary>
    private static readonly TimeSpan SameLossWindow = TimeSpan.FromHours(1);

    /// <summary>The known disks, by the UID of their cluster.</summary>
    private readonly ConcurrentDictionary<string, KnownDisks> _clusters = new(StringComparer.Ordinal);

    /// <summary>Discards the disks of a cluster that no longer exists.</summary>
    public void Remove(string uid) => _clusters.TryRemove(uid, out _);

    /// <param name="quorum">Null to check only the PVCs.</param>
    public async Task CheckAsync(
        KubeObject live,
        ObservedState observed,
        QuorumView? quorum,
        CancellationToken cancellationToken
    )
    {
        var cluster = ReadableClusters.Read(live);
        var known = _clusters.GetOrAdd(live.Uid, _ => new KnownDisks());
        var disks = NodeDisk.Of(cluster, observed, quorum).ToList();
        foreach (var removed in known.Ids.Keys.Except(disks.Select(disk => (disk.Pod, disk.Pvc))).ToList())
            known.Ids[removed] = Released;

        foreach (var disk in disks)
        {
            if (disk.Id is not { } id)
                continue;
            var previous = known.Ids.GetValueOrDefault((disk.Pod, disk.Pvc)) ?? disk.StaleId ?? id;
            if (!known.HasNewConfiguration(disk) && previous != id && previous != Released && !IsReported(disk, known))
            {
                var loss = new PlatformEvent.DiskLost(cluster.Key, disk.Pod, disk.Pvc, previous, id);
                if (assignment.Owns(cluster.Key) && !await TryPublishAsync(loss, cancellationToken))
                    continue;
                if (disk.Pvc is not null)
                    known.PvcReplacedAt[disk.Pod] = time.GetTimestamp();
            }

            known.Ids[(disk.Pod, disk.Pvc)] = id;
        }
    }

    private bool IsReported(NodeDisk disk, KnownDisks known) =>
        disk.Pvc is null
        && known.PvcReplacedAt.Remove(disk.Pod, out var replacedAt)
        && time.GetElapsedTime(replacedAt) < SameLossWindow;

    /// <returns>False if the event must be published again in the next check.</returns>
    private async Task<bool> TryPublishAsync(PlatformEvent.DiskLost loss, CancellationToken cancellationToken)
    {
        try
        {
            await publisher.PublishAsync([loss], cancellationToken);
            return true;
        }
        catch (SpoolException failure)
        {
            // The repair of the quorum follows this check, and must not wait for the audit log.
            logger.DiskLossNotRecorded(failure, loss.Resource, loss.Pod);
            return false;
        }
    }

    private sealed class KnownDisks
    {
        public Dictionary<(string Pod, string? Pvc), string> Ids { get; } = [];

        public Dictionary<string, long> PvcReplacedAt { get; } = new(StringComparer.Ordinal);

        private Dictionary<string, string?> ConfigHashes { get; } = new(StringComparer.Ordinal);

        /// <summary>Records the configuration of a directory, and returns whether it differs from the last one.</summary>
        public bool HasNewConfiguration(NodeDisk disk)
        {
            if (disk.Pvc is not null)
                return false;
            var previous = ConfigHashes.GetValueOrDefault(disk.Pod);
            ConfigHashes[disk.Pod] = disk.ConfigHash;
            return previous != disk.ConfigHash;
        }
    }
}

using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Nodes;

/// <summary>A persistent disk of a node, and the id that changes when the disk is replaced. Immutable.</summary>
/// <param name="Pvc">The name of the PVC; null for the metadata directory that the node reports to the quorum.</param>
/// <param name="Id">The UID of the PVC or the id of the directory; null if it was not observed.</param>
public sealed record NodeDisk(string Pod, string? Pvc, string? Id)
{
    /// <summary>A directory that has not caught up for longer may be the lost one.</summary>
    private static readonly TimeSpan MaxLag = TimeSpan.FromSeconds(5);

    /// <summary>The id of another directory of the same node, which the quorum still lists; usually null.</summary>
    public string? StaleId { get; init; }

    /// <summary>The configuration whose change explains a new id; null if no configuration does.</summary>
    public string? ConfigHash { get; init; }

    /// <summary>Returns the disks of all desired nodes. A node without persistent volumes has none.</summary>
    /// <param name="quorum">Null if the quorum was not queried.</param>
    public static IEnumerable<NodeDisk> Of(KafkaCluster cluster, ObservedState observed, QuorumView? quorum)
    {
        foreach (var role in new ClusterIdentity(cluster, "").Roles)
        {
            if (role.Spec.Storage is not { } storage)
                continue;
            var pods = PodView.FindByRole(role, observed).ToList();
            foreach (var ordinal in role.Ordinals)
            {
                var pod = role.PodName(ordinal);
                foreach (var pvc in storage.Volumes.Select(volume => role.PvcKey(volume.Id, ordinal)))
                    yield return new NodeDisk(pod, pvc.Name, observed.Find(pvc)?.Uid);
                // The metadata log of a broker with several volumes may have moved, which changes its directory.
                var mayMove = !role.IsVoter && pods.Exists(view => view.Name == pod && view.Volumes.Count > 1);
                var directory = DirectoryOf(pod, role.IdOffset + ordinal, quorum);
                yield return mayMove
                    ? directory with
                    {
                        StaleId = null,
                        ConfigHash = pods.First(view => view.Name == pod).ConfigHash,
                    }
                    : directory;
            }
        }
    }

    /// <summary>
    /// The leader lists a replaced voter until it is removed, and a replaced observer for five minutes. The current
    /// directory is the one that caught up last. Source: KIP-853.
    /// </summary>
    private static NodeDisk DirectoryOf(string pod, int nodeId, QuorumView? quorum)
    {
        var replicas = (quorum?.Voters.Concat(quorum.Observers) ?? [])
            .Where(replica => replica.Id == nodeId && replica.Directory is not null)
            .OrderBy(replica => replica.SinceCaughtUp ?? TimeSpan.MaxValue)
            .DistinctBy(replica => replica.Directory)
            .ToList();
        if (replicas is not [{ SinceCaughtUp: { } sinceCaughtUp } current, ..] || sinceCaughtUp > MaxLag)
            return new NodeDisk(pod, null, null);
        return new NodeDisk(pod, null, $"{current.Directory}")
        {
            StaleId = replicas.ElementAtOrDefault(1)?.Directory?.ToString(),
        };
    }
}

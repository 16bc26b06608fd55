using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>
/// Builds and reads <c>status.releases</c>. Entries are per image and not per pod, so they also describe controllers,
/// which the worker does not query, and pods that are restarting. Pure.
/// </summary>
public static class ObservedReleases
{
    /// <summary>Returns one entry for each image that a ready and responding broker runs.</summary>
    /// <param name="nodes">The nodes as they were before Kafka was queried.</param>
    public static ImmutableArray<ObservedRelease> Of(FeaturesView features, ClusterNodes nodes) =>
        [
            .. from node in nodes.Nodes
            where node is { IsBroker: true, Pod: { IsReady: true, IsTerminating: false } }
            where node.Pod is { Version: not null, Image: not null }
            let level = features.HighestLevel(node.NodeId, MetadataVersions.Feature)
            where level > 0
            group level.GetValueOrDefault() by (node.Pod.Version, node.Pod.Image) into levels
            select new ObservedRelease
            {
                Version = levels.Key.Version!,
                Image = levels.Key.Image!,
                MaxMetadataVersion = MetadataVersions.NameOf(levels.Min()),
            },
        ];

    /// <summary>Reads the entries from the status of a live KafkaCluster.</summary>
    public static IReadOnlyList<ObservedRelease> Of(KubeObject? live) =>
        live?.Status.Read<IReadOnlyList<ObservedRelease>>("releases") ?? [];

    /// <summary>Whether a ready broker runs an image that has no entry yet.</summary>
    public static bool AreIncomplete(KubeObject live, ClusterNodes nodes)
    {
        var releases = Of(live);
        return nodes.Nodes.Any(node =>
            node is { IsBroker: true, Pod: { IsReady: true, Version: not null } }
            && !releases.Any(release => Describes(release, node.Pod))
        );
    }

    /// <summary>
    /// Adds new entries to the existing ones and drops those that no pod uses. The last entry of each release line
    /// without a catalog is kept, because it decides whether the cluster can return to that line.
    /// </summary>
    /// <returns>Null if there are no entries.</returns>
    public static IReadOnlyList<ObservedRelease>? Merge(
        IReadOnlyList<ObservedRelease>? existing,
        ImmutableArray<ObservedRelease>? reported,
        ClusterNodes nodes
    )
    {
        var all = (reported ?? [])
            .Concat(existing ?? [])
            .DistinctBy(release => (release.Version, release.Image))
            .ToList();
        var kept = all.FindAll(release => nodes.Nodes.Any(node => Describes(release, node.Pod)));
        foreach (var release in all)
        {
            if (
                KafkaVersions.Find(release.Version) is { IsKnown: false } version
                && !kept.Exists(other => KafkaVersions.LineOf(other.Version) == version.Line)
            )
            {
                kept.Add(release);
            }
        }

        return kept.Count == 0
            ? null
            :
            [
                .. kept.OrderBy(release => release.Version, StringComparer.Ordinal)
                    .ThenBy(release => release.Image, StringComparer.Ordinal),
            ];
    }

    internal static bool Describes(ObservedRelease release, PodView pod) =>
        release.Version == pod.Version && release.Image == pod.Image;
}

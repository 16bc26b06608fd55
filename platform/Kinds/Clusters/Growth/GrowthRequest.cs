using System.Collections.Immutable;
using GitOpsKafka.Platform.Kinds.Clusters.Healing;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.Clusters.Growth;

/// <summary>Reads and writes the new sizes of PVCs, such as <c>data-0-orders-brokers-1=150Gi</c>. Pure.</summary>
public static class GrowthRequest
{
    /// <summary>The reason with which the restart of a broker is requested after its volume has grown.</summary>
    public const string RestartReason = "a log directory that was full";

    /// <summary>Returns the sizes by the name of the PVC. An entry that is malformed requests nothing.</summary>
    public static ImmutableSortedDictionary<string, Quantity> In(KubeObject live)
    {
        var sizes = ImmutableSortedDictionary.CreateBuilder<string, Quantity>(StringComparer.Ordinal);
        foreach (var entry in ClusterRequest.Grow.ValueIn(live)?.Split(',') ?? [])
        {
            if (entry.Split('=') is [var name, var text] && Quantity.TryParse(text, out var size))
                sizes[name] = size;
        }

        return sizes.ToImmutable();
    }

    /// <summary>Returns the advice to add sizes to the request that the cluster may already have.</summary>
    public static Advice Extend(
        KubeObject live,
        IReadOnlyDictionary<string, Quantity> sizes,
        string reason,
        AutomationMode mode
    ) =>
        new(
            ClusterRequest.Grow,
            string.Join(',', In(live).SetItems(sizes).Select(size => $"{size.Key}={size.Value}")),
            Describe(sizes),
            reason,
            mode
        );

    /// <summary>A replaced node needs as much space as before, and it replicates faster than volumes grow.</summary>
    /// <returns>Null if its new PVCs are large enough, or if their growth is requested.</returns>
    public static Advice? AfterReplacement(KubeObject live, NodeReplacement replacement, ObservedState observed)
    {
        var sizes = (
            from volume in GrowingVolume.Of(ReadableClusters.Read(live), observed)
            let size = volume.Limit(replacement.Sizes.GetValueOrDefault(volume.Name, Quantity.Zero))
            where
                volume.Policy.Mode == AutomationMode.Apply
                && volume.Requested < size
                && !In(live).ContainsKey(volume.Name)
            select (volume.Name, size)
        ).ToDictionary();
        return sizes.Count == 0
            ? null
            : Extend(live, sizes, "the replaced volume had grown to that size", AutomationMode.Apply);
    }

    internal static string Describe(IReadOnlyDictionary<string, Quantity> sizes) =>
        $"grow {string.Join(", ", sizes.Take(3).Select(size => $"{size.Key} to {size.Value}"))}"
        + (sizes.Count > 3 ? $" and {Print.Count(sizes.Count - 3, "other PVC")}" : "");

    /// <summary>The spec limits the request, so the annotation cannot expand anything that Git does not allow.</summary>
    internal static IEnumerable<ClusterEffect.Repair> Plan(KubeObject live, ObservedState observed)
    {
        if (ClusterRequest.Grow.ValueIn(live) is null || !ReadableClusters.Contains(live))
            yield break;
        var requested = In(live);
        var sizes = GrowingVolume
            .Of(ReadableClusters.Read(live), observed)
            .Where(volume => volume.Policy.Mode == AutomationMode.Apply && requested.ContainsKey(volume.Name))
            .ToImmutableSortedDictionary(
                volume => volume.Name,
                volume => volume.Limit(requested[volume.Name]),
                StringComparer.Ordinal
            );
        yield return new ClusterEffect.GrowVolumes(sizes)
        {
            Reason = ClusterRequest.Grow.FindAutomatic(live)?.Action.Reason,
        };
    }
}

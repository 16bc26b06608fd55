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
    /// <summary>Returns the names of the PVCs whose growth is requested.</summary>
    public static HashSet<string> PendingIn(KubeObject live, ObservedState observed) =>
        [.. ClusterRequest.Grow.PendingIn(live, observed).SelectMany(request => Parse(request.Value).Keys)];

    public static Advice Advise(IReadOnlyDictionary<string, Quantity> sizes, string reason, AutomationMode mode) =>
        new(
            ClusterRequest.Grow,
            string.Join(',', sizes.Select(size => $"{size.Key}={size.Value}").Order(StringComparer.Ordinal)),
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
                && !PendingIn(live, observed).Contains(volume.Name)
            select (volume.Name, size)
        ).ToDictionary();
        return sizes.Count == 0
            ? null
            : Advise(sizes, "the replaced volume had grown to that size", AutomationMode.Apply);
    }

    internal static string Describe(IReadOnlyDictionary<string, Quantity> sizes) =>
        $"grow {string.Join(", ", sizes.Take(3).Select(size => $"{size.Key} to {size.Value}"))}"
        + (sizes.Count > 3 ? $" and {Print.Count(sizes.Count - 3, "other PVC")}" : "");

    /// <summary>The spec limits the request, so a record cannot expand anything that Git does not allow.</summary>
    public static ClusterEffect.GrowVolumes EffectOf(PendingRequest request, KubeObject live, ObservedState observed)
    {
        var requested = Parse(request.Value);
        var sizes = GrowingVolume
            .Of(ReadableClusters.Read(live), observed)
            .Where(volume => volume.Policy.Mode == AutomationMode.Apply && requested.ContainsKey(volume.Name))
            .ToImmutableSortedDictionary(
                volume => volume.Name,
                volume => volume.Limit(requested[volume.Name]),
                StringComparer.Ordinal
            );
        return new ClusterEffect.GrowVolumes(sizes) { Reason = request.Action?.Reason };
    }

    internal static IEnumerable<ClusterEffect.Repair> Plan(KubeObject live, ObservedState observed) =>
        from request in ClusterRequest.Grow.PendingIn(live, observed)
        where ReadableClusters.Contains(live)
        select EffectOf(request, live, observed);

    /// <summary>Returns the sizes by the name of the PVC. An entry that is malformed requests nothing.</summary>
    private static Dictionary<string, Quantity> Parse(string value)
    {
        var sizes = new Dictionary<string, Quantity>(StringComparer.Ordinal);
        foreach (var entry in value.Split(','))
        {
            if (entry.Split('=') is [var name, var text] && Quantity.TryParse(text, out var size))
                sizes[name] = size;
        }

        return sizes;
    }
}

using System.ComponentModel;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.Kinds.Clusters.Growth;

/// <summary>The request to expand PVCs. Immutable.</summary>
public sealed record GrowthRequest
{
    [Description("The new sizes, by the name of the PVC.")]
    public IReadOnlyDictionary<string, Quantity> Sizes { get; init; } = ImmutableDictionary<string, Quantity>.Empty;

    public override string ToString() =>
        string.Join(',', Sizes.Select(size => $"{size.Key}={size.Value}").Order(StringComparer.Ordinal));

    public string Describe() =>
        $"grow {string.Join(", ", Sizes.Take(3).Select(size => $"{size.Key} to {size.Value}"))}"
        + (Sizes.Count > 3 ? $" and {Print.Count(Sizes.Count - 3, "other PVC")}" : "");

    /// <summary>Returns the names of the PVCs whose growth is requested.</summary>
    public static HashSet<string> PendingIn(KubeObject live, ObservedState observed) =>
        [
            .. ClusterRequest
                .Grow.PendingIn(live, observed)
                .SelectMany(record => ClusterRequest.Grow.ParametersOf(record).Sizes.Keys),
        ];

    public static Advice Advise(IReadOnlyDictionary<string, Quantity> sizes, string reason, AutomationMode mode)
    {
        var request = new GrowthRequest { Sizes = sizes };
        return new Advice(ClusterRequest.Grow, request, request.Describe(), reason, mode);
    }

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

    /// <summary>The spec limits the request, so a record cannot expand anything that Git does not allow.</summary>
    public static ClusterEffect.GrowVolumes EffectOf(KafkaOperation record, KubeObject live, ObservedState observed)
    {
        var requested = ClusterRequest.Grow.ParametersOf(record).Sizes;
        var sizes = GrowingVolume
            .Of(ReadableClusters.Read(live), observed)
            .Where(volume => volume.Policy.Mode == AutomationMode.Apply && requested.ContainsKey(volume.Name))
            .ToImmutableSortedDictionary(
                volume => volume.Name,
                volume => volume.Limit(requested[volume.Name]),
                StringComparer.Ordinal
            );
        return new ClusterEffect.GrowVolumes(sizes) { Reason = record.Action?.Reason };
    }
}

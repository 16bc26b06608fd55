using System.Collections.Immutable;
using GitOpsKafka.Platform.Kinds.Clusters.Topology;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Scaling;

/// <summary>The value of the <see cref="MetadataKeys.Scaling"/> annotation. Immutable.</summary>
/// <param name="Kept">The brokers that have been desired ever since the data was last fully placed.</param>
/// <param name="All">The brokers that have existed or have been desired at any time since then.</param>
public sealed record ScalingRecord(ImmutableSortedSet<int> Kept, ImmutableSortedSet<int> All)
{
    private const int MaxCount = 1000;

    /// <summary>Whether both sets start at 0 and have no gap, so that their sizes describe them.</summary>
    private bool IsContiguous => Kept.Max == Kept.Count - 1 && All.Max == All.Count - 1;

    /// <returns>Null if the cluster has no valid annotation.</returns>
    public static ScalingRecord? Of(KubeObject? live) =>
        live?.Annotation(MetadataKeys.Scaling)?.Split('-', '=', ';') switch
        {
            ["kept", var kept, "all", var all] => new(NumberList.Parse(kept), NumberList.Parse(all)),
            [var min, var max] when IdsBelow(min) is { } kept && IdsBelow(max) is { } all => new(kept, all),
            _ => null,
        };

    /// <summary>Returns text such as <c>3-5</c> or <c>kept=0,2;all=0,1,2,100</c>.</summary>
    public override string ToString() =>
        IsContiguous ? $"{Kept.Count}-{All.Count}" : $"kept={NumberList.Format(Kept)};all={NumberList.Format(All)}";

    private static ImmutableSortedSet<int>? IdsBelow(string count) =>
        NumberList.ParseOne(count) is { } limit ? [.. Enumerable.Range(0, Math.Min(limit, MaxCount))] : null;
}

using System.Collections.Immutable;
using System.Globalization;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Kinds.Clusters.Rendering;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Scaling;

/// <summary>
/// A change in the number of brokers, which lasts until the data has been moved. An annotation on the KafkaCluster
/// records the previous counts before anything else is written. Any worker can therefore resume the change, and a newer
/// change knows what an interrupted one had started. Immutable.
/// </summary>
/// <param name="Desired">The desired number of brokers.</param>
/// <param name="Min">
/// The lowest desired number since the data was last fully placed; at most <paramref name="Desired"/>.
/// </param>
/// <param name="Max">The highest number of brokers since then; at least <paramref name="Desired"/>.</param>
/// <param name="Existing">
/// The replicas in the spec of the StatefulSet or, while it is being recreated, the number that it had.
/// </param>
public sealed record BrokerScaling(int Desired, int Min, int Max, int Existing)
{
    /// <summary>Whether the annotation already records these counts.</summary>
    public bool IsRecorded { get; init; }

    /// <summary>
    /// Whether data is moved onto new brokers automatically. Otherwise the user must request a rebalance.
    /// </summary>
    public bool RebalancesOnScaleOut { get; init; } = true;

    /// <summary>The ids of the brokers that are being removed.</summary>
    public ImmutableSortedSet<int> Leaving => [.. Enumerable.Range(Desired, Max - Desired)];

    /// <summary>The ids of the brokers that were added, or whose removal was canceled.</summary>
    public ImmutableSortedSet<int> Joining => [.. Enumerable.Range(Min, Desired - Min)];

    /// <summary>The final goal for the placement of the data.</summary>
    public BalanceRequest Request => new(Leaving, Joining);

    /// <summary>
    /// The part of the request to plan now. Draining comes first. Null if nothing is due because new brokers are
    /// rebalanced manually.
    /// </summary>
    public BalanceRequest? NextRequest =>
        !Leaving.IsEmpty ? new(Leaving, [])
        : RebalancesOnScaleOut && !Joining.IsEmpty ? new([], Joining)
        : null;

    /// <summary>The value for the <see cref="MetadataKeys.Scaling"/> annotation.</summary>
    public string AnnotationValue => $"{Min}-{Max}";

    /// <param name="live">The live KafkaCluster; null if it does not exist.</param>
    /// <param name="previous">The desired state before this change; null if it is unchanged.</param>
    /// <param name="isScaledExternally">
    /// Whether another field manager sets the count. The previous desired count is then unknown, so the existing count
    /// is used.
    /// </param>
    /// <returns>Null if no broker is being added or removed and all data has been moved.</returns>
    internal static BrokerScaling? Of(
        KafkaCluster cluster,
        KubeObject? live,
        KafkaCluster? previous,
        bool isScaledExternally,
        ObservedState observed
    )
    {
        var annotation = live?.Annotation(MetadataKeys.Scaling);
        if (
            live is null
            || CountExisting(new ClusterIdentity(cluster, "").Brokers, ParseAnnotation(annotation)?.Max, observed)
                is not { } existing
        )
            return null;
        var desired = cluster.Spec.Brokers.Replicas;
        // Manually removing brokers from the StatefulSet is not a scale-in, so the previous desired count applies if it
        // is higher than the existing count.
        var (min, max) = ParseAnnotation(annotation)
            ?? (
                isScaledExternally ? existing : Math.Max(previous?.Spec.Brokers.Replicas ?? desired, existing),
                existing
            );
        var scaling = new BrokerScaling(
            desired,
            Math.Min(min, desired),
            Math.Max(desired, Math.Max(max, existing)),
            existing
        )
        {
            RebalancesOnScaleOut = cluster.Spec.Rebalance.OnScaleOut == ScaleOutRebalance.Auto,
        };
        return
            annotation is null && scaling.Leaving.IsEmpty && (scaling.Joining.IsEmpty || !scaling.RebalancesOnScaleOut)
            ? null
            : scaling with
            {
                IsRecorded = annotation == scaling.AnnotationValue,
            };
    }

    private static (int Min, int Max)? ParseAnnotation(string? annotation) =>
        annotation?.Split('-') is [var min, var max]
        && int.TryParse(min, NumberStyles.None, CultureInfo.InvariantCulture, out var low)
        && int.TryParse(max, NumberStyles.None, CultureInfo.InvariantCulture, out var high)
            ? (low, high)
            : null;

    /// <summary>
    /// Returns the number of existing brokers. Without a StatefulSet, the count comes from its pods and, for absent
    /// pods, from the annotation, because any of those brokers may have data.
    /// </summary>
    private static int? CountExisting(NodeRoleView brokers, int? recordedMax, ObservedState observed) =>
        observed.Find(brokers.Identity.Key(ResourceType.StatefulSets, brokers.Name))?.At("spec", "replicas")?.GetInt32()
        ?? PodView.FindByRole(brokers, observed).Select(pod => (int?)pod.Ordinal + 1).Append(recordedMax).Max();
}

using System.Globalization;
using GitOpsKafka.Platform.Approvals;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.Topics;

/// <summary>Decides for a worker whether a write to a topic would destroy its records. Pure.</summary>
public static class TopicLosses
{
    private const string RetentionMs = "retention.ms";

    /// <summary>Returns whether only Kafka knows the retention that the write replaces.</summary>
    public static bool ReplacesInheritedRetention(TopicEffect.AlterTopicConfig alter, TopicView view) =>
        alter.Changes.ContainsKey(RetentionMs)
        && !view.Config.ContainsKey(RetentionMs)
        && view.Config.GetValueOrDefault("cleanup.policy")?.Contains("delete", StringComparison.Ordinal) != false;

    /// <param name="effective">The retentions that Kafka reports. A topic without one keeps its records.</param>
    public static TopicView WithRetention(TopicView view, IReadOnlyDictionary<string, TimeSpan> effective)
    {
        var milliseconds = effective.TryGetValue(view.Name, out var retention) ? (long)retention.TotalMilliseconds : -1;
        return view with { Config = view.Config.Add(RetentionMs, milliseconds.ToString(CultureInfo.InvariantCulture)) };
    }

    /// <param name="observed">Contains the view from which the effects were planned.</param>
    /// <param name="cluster">The live parent; null if it is unknown.</param>
    /// <param name="isRatedAsLoss">Whether the plan has found a loss, possibly from defaults that are not live yet.</param>
    /// <returns>Null if the effects destroy nothing.</returns>
    public static NeededApproval? Find(
        IEnumerable<Effect> effects,
        TopicView view,
        ObservedState observed,
        DesiredResource desired,
        KubeObject? cluster,
        bool isRatedAsLoss
    )
    {
        var topic = (KafkaTopic)desired.Value;
        var areDefaultsKnown = cluster is not null && IsSettled(cluster) && !isRatedAsLoss;
        var hazards = effects.SelectMany(effect =>
            effect switch
            {
                // While a cluster changes, its spec does not show which default a removed setting would get.
                TopicEffect.AlterTopicConfig alter => TopicRisks.RateConfig(
                    topic,
                    ContextOf(observed, areDefaultsKnown || !alter.Changes.ContainsValue(null) ? cluster : null),
                    view.Config,
                    alter.Changes
                ),
                TopicEffect.AddPartitions added => TopicRisks.RatePartitions(
                    topic,
                    ContextOf(observed, cluster),
                    added.From,
                    added.To
                ),
                _ => [],
            }
        );
        return NeededApproval.ForUpdate(hazards, desired);
    }

    private static RiskContext ContextOf(ObservedState observed, KubeObject? cluster)
    {
        var parent = cluster is null ? null : LiveRelatedResources.Read(cluster);
        return new RiskContext(observed, Revision: null)
        {
            Related = new RelatedResourceSet(parent is null ? [] : [parent], isComplete: false),
        };
    }

    private static bool IsSettled(KubeObject cluster) =>
        !ReconcileProgress.IsReconciling(cluster)
        && !cluster.IsConditionTrue("Stalled")
        && (ReportedBlock.Of(cluster) is null || !UnmanagedResources.IsUnmanaged(cluster));
}

using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Rules;

namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>Decides for a worker whether a topic has lost its records, or a write would delete them. Pure.</summary>
public static class TopicLosses
{
    /// <summary>The reason of Stalled while the loss of a topic is neither restored nor accepted.</summary>
    public const string TopicLost = nameof(TopicLost);

    /// <summary>The path of the delta with which a request says that a deleted KafkaTopic had its topic.</summary>
    public const string InheritedPath = "expectedTopic";

    private const string RetentionMs = "retention.ms";

    /// <summary>Returns the loss of the topic that the status describes, or null if Kafka has it.</summary>
    /// <param name="topic">The live resource.</param>
    /// <param name="view">Null if Kafka has no topic with that name.</param>
    /// <param name="cluster">The live parent; null if it is unknown.</param>
    /// <param name="isInherited">Whether a deleted predecessor of the resource had the topic.</param>
    public static Hazard? FindLostTopic(KafkaTopic topic, TopicView? view, KubeObject? cluster, bool isInherited)
    {
        var recorded = topic.Status?.TopicId;
        var isLost = view is null
            ? isInherited || recorded is not null || ((IServerObject)topic).AdoptedName is not null
            : recorded is not null && view.FormatId() is { } id && id != recorded;
        if (!isLost || IsEphemeral(cluster))
            return null;
        return Hazard.Loss(
            $"accepting that topic {topic.TopicName} was deleted in Kafka or lost with its volumes "
                + "(to get its records back, add a KafkaRestore instead)",
            Approval.OfSetting("lost-topic", recorded ?? topic.TopicName)
        );
    }

    /// <summary>Keeps <c>kubectl delete</c> of a KafkaTopic that Git declares from accepting the loss of its topic.</summary>
    internal static Change? Inherit(Change? change, ResourceDifference difference) =>
        change is not null
        && difference is { Live: null, IsManifestApplied: true, ObservedDeletion.AdoptedName: { } name }
        && !TopicKind.Instance.PropagatesDeletion(difference.Desired.Manifest)
            ? change with
            {
                Deltas = change.Deltas.Add(Comparison.Delta(InheritedPath, null, name)),
            }
            : change;

    /// <summary>Returns whether only Kafka knows the retention that the write replaces.</summary>
    public static bool ReplacesInheritedRetention(TopicEffect.AlterTopicConfig alter, TopicView view) =>
        alter.Changes.ContainsKey(RetentionMs)
        && !view.Config.ContainsKey(RetentionMs)
        && view.Config.GetValueOrDefault("cleanup.policy")?.Contains("delete", StringComparison.Ordinal) != false;

    /// <param name="effective">The retentions that Kafka reports. A topic without one keeps its records.</param>
    public static TopicView WithRetention(TopicView view, IReadOnlyDictionary<string, RetentionLimits> effective)
    {
        var milliseconds = (long?)effective.GetValueOrDefault(view.Name)?.Age?.TotalMilliseconds ?? -1;
        return view with { Config = view.Config.Add(RetentionMs, milliseconds.ToString(CultureInfo.InvariantCulture)) };
    }

    /// <param name="observed">Contains the view from which the effects were planned.</param>
    /// <param name="cluster">The live parent; null if it is unknown.</param>
    /// <param name="isRatedAsLoss">Whether the plan has found a loss, possibly from defaults that are not live yet.</param>
    /// <returns>Empty if the effects destroy nothing.</returns>
    public static IEnumerable<Hazard> Find(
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
        return hazards.Where(hazard => hazard.Result is not null);
    }

    private static RiskContext ContextOf(ObservedState observed, KubeObject? cluster)
    {
        var parent = cluster is null ? null : LiveRelatedResources.Read(cluster);
        return new RiskContext(observed, Revision: null)
        {
            Related = new RelatedResourceSet(parent is null ? [] : [parent], isComplete: false),
        };
    }

    private static bool IsEphemeral(KubeObject? cluster) =>
        cluster is not null
        && LiveRelatedResources.Read(cluster) is KafkaCluster managed
        && NodeGroup.BrokerPools(managed).All(pool => pool.Role is { Storage: null, DeclaredStorage: not null });

    private static bool IsSettled(KubeObject cluster) =>
        !ReconcileProgress.IsReconciling(cluster)
        && !cluster.IsConditionTrue("Stalled")
        && ReportedBlock.Of(cluster)?.Reason.Code is null or FinalizePlanning.NotApproved;
}

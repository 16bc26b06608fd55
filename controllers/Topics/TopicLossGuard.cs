using System.Collections.Immutable;
using GitOpsKafka.Controllers.Approvals;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Topics;

/// <summary>
/// Requires an approval for a setting that deletes records which the topic has, and for more partitions in a compacted
/// topic with records. It compares the write with Kafka, so it treats an edit, an adoption and the correction of
/// drift alike. Thread-safe.
/// </summary>
internal sealed class TopicLossGuard(
    IKafkaAdminProvider kafka,
    CachedReader cache,
    StoredRecords records,
    ApprovalGuard approvals
)
{
    /// <param name="observed">Contains the view from which the effects were planned.</param>
    /// <returns>Why the effects must not be applied, or null if they may be.</returns>
    public async Task<BlockReason?> CheckAsync(
        ChangeRun run,
        ImmutableArray<Effect> effects,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        if (!effects.Any(effect => effect is TopicEffect.AlterTopicConfig or TopicEffect.AddPartitions))
            return null;

        var topic = (KafkaTopic)run.Desired.Value;
        var key = topic.ClusterKey;
        var view = observed.Topics[key][topic.TopicName];
        if (
            effects.OfType<TopicEffect.AlterTopicConfig>().SingleOrDefault() is { } alter
            && TopicLosses.ReplacesInheritedRetention(alter, view)
        )
        {
            var retention = await kafka.For(key).DescribeRetentionAsync([alter.Topic], cancellationToken);
            view = TopicLosses.WithRetention(view, retention);
        }

        cache.TryGet(ResourceKinds.ObjectOf(key), out var cluster);
        if (TopicLosses.Find(effects, view, observed, run.Desired, cluster, run.MayLoseData) is not { } needed)
            return null;

        run.HasFoundLoss = true;
        return await records.IsEmptyAsync(key, view, cancellationToken)
            ? null
            : await approvals.CheckAsync(run, needed, cancellationToken);
    }
}

using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.EventClusters;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Worker.Approvals;

namespace GitOpsKafka.Worker.Topics;

/// <summary>
/// Requires an approval to continue without a topic that Kafka has lost, for a setting that deletes records which the
/// topic has, and for more partitions in a compacted topic with records. It compares the write with Kafka, so it treats
/// an edit, an adoption and the correction of drift alike. Thread-safe.
/// </summary>
internal sealed class TopicLossGuard(
    IKafkaAdminProvider kafka,
    CachedReader cache,
    UncachedObserver observer,
    IdentityGuard identities,
    ApprovalGuard approvals
)
{
    /// <param name="observed">Contains the view from which the effects were planned.</param>
    /// <returns>Why the effects must not be applied, with the reason of Stalled. Null if they may be.</returns>
    public async Task<(BlockReason Block, string Reason)?> CheckAsync(
        ChangeRun run,
        ImmutableArray<Effect> effects,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var topic = (KafkaTopic)run.Desired.Value;
        var view = observed.Topics[topic.ClusterKey].GetValueOrDefault(topic.TopicName);
        cache.TryGet(ResourceKinds.ObjectOf(topic.ClusterKey), out var cluster);
        var lost = await FindLostTopicAsync(run, view, cluster, cancellationToken);
        List<Hazard> hazards = lost is null ? [] : [lost];
        // A resource has only one approval, so it must name both losses.
        if (effects.Any(effect => effect is TopicEffect.AlterTopicConfig or TopicEffect.AddPartitions))
            hazards.AddRange(await RateAsync(run, effects, observed, cluster, cancellationToken));

        if (
            NeededApproval.ForUpdate(hazards, run.Desired) is not { } needed
            || await approvals.CheckAsync(run, needed, cancellationToken) is not { } block
        )
            return null;
        return (block, lost is null ? block.Code : TopicLosses.TopicLost);
    }

    private async Task<Hazard?> FindLostTopicAsync(
        ChangeRun run,
        TopicView? view,
        KubeObject? cluster,
        CancellationToken cancellationToken
    )
    {
        // After its own write, the run may see a lagging broker.
        var isInherited =
            run.Request.Deltas.Any(delta => delta.Path == TopicLosses.InheritedPath)
            && !run.Written<TopicEffect.CreateTopic>().Any();
        // An approval travels through the event topic, whose loss the audit log reports by itself.
        if (
            run.RevertsDeletion
            || ThrowawayClusters.AllowsLoss(cluster)
            || run.Desired.Value is KafkaTopic { ClusterKey.Name: EventCluster.Name }
            || run.Resource.Live is not { } live
            || ResourceJson.TryRead<KafkaTopic>(live.Json) is not { } topic
        )
            return null;
        var evidence = topic.Status?.Partitions is null ? await FindPredecessorAsync(topic, cancellationToken) : null;
        if (TopicLosses.FindLostTopic(evidence ?? topic, view, cluster, isInherited) is not { } lost)
            return null;
        if (view is not null)
            return await IsRestoredAsync(topic, cancellationToken) ? null : lost;
        await RequireMissingAsync(topic, cancellationToken);
        return lost;
    }

    /// <summary>Returns the resource that hands the topic over, so that a rename does not accept a loss.</summary>
    private async Task<KafkaTopic?> FindPredecessorAsync(KafkaTopic topic, CancellationToken cancellationToken)
    {
        var observed = await identities.ObserveAsync(topic, cancellationToken);
        return Declarations
            .FindOthers(topic, observed)
            .Cast<KafkaTopic>()
            .FirstOrDefault(other =>
                other.Status?.TopicId is not null
                && observed.Find(ResourceKinds.ObjectOf(other.Key)) is { IsTerminating: false } live
                && !ConfirmedDeletions.IsMarked(live)
            );
    }

    private async Task<bool> IsRestoredAsync(KafkaTopic topic, CancellationToken cancellationToken) =>
        topic.Status?.AwaitedRestore is { } awaited
        && ResourceKey.TryParse(awaited, out var restore)
        && await observer.GetLiveAsync(restore, cancellationToken) is { } live
        && live.IsConditionTrue("Ready")
        && (live.Status.Read<List<string>>("untouchedTopics") ?? [])
            is { Count: < RestoreReport.MaxUntouchedTopics } untouched
        && !untouched.Contains(topic.TopicName);

    /// <summary>Asks Kafka's controller, because a lagging broker omits a topic that exists.</summary>
    /// <exception cref="ServerApiException">The topic exists, or the controller did not respond.</exception>
    private async Task RequireMissingAsync(KafkaTopic topic, CancellationToken cancellationToken)
    {
        try
        {
            var config = ImmutableDictionary<string, string>.Empty;
            await kafka
                .For(topic.ClusterKey)
                .ValidateTopicCreationAsync(topic.TopicName, 1, 1, config, cancellationToken);
        }
        catch (ServerApiException exists) when (exists.Code == TopicRequests.AlreadyExistsError)
        {
            throw new ServerApiException(
                isRejection: false,
                $"a broker does not report topic {topic.TopicName} yet",
                exists
            );
        }
        catch (ServerApiException rejection) when (rejection.IsRejection)
        {
            // A policy or a missing permission does not contradict the broker.
        }
    }

    private async Task<List<Hazard>> RateAsync(
        ChangeRun run,
        ImmutableArray<Effect> effects,
        ObservedState observed,
        KubeObject? cluster,
        CancellationToken cancellationToken
    )
    {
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

        var hazards = TopicLosses.Find(effects, view, observed, run.Desired, cluster, run.MayLoseData).ToList();
        if (hazards.Count == 0)
            return hazards;
        run.HasFoundLoss = true;
        return await kafka.For(key).AreEmptyAsync([view], cancellationToken) ? [] : hazards;
    }
}

using System.Collections.Immutable;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Topics;

/// <summary>Reconciles a KafkaTopic. It applies the resource and then creates or alters the topic in Kafka.</summary>
internal sealed class TopicApplier(
    UncachedObserver observer,
    ObjectWriter writer,
    TopicWriter topics,
    TopicReplicator replicator,
    StatusWriter status,
    ProgressDeadlineFactory deadlines
) : KafkaResourceApplier(observer, writer, status, deadlines)
{
    public override string Kind => KafkaTopic.KindName;

    protected override ResourceKey ParentOf(Resource resource) => ((KafkaTopic)resource).ClusterKey;

    protected override async Task<Outcome?> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var topic = (KafkaTopic)run.Desired.Value;
        observed = await Observer.WithTopicAsync(observed, topic.ClusterKey, topic.TopicName, cancellationToken);
        if (await AlterInKafkaAsync(run, topic.ClusterKey, observed, cancellationToken) is not { } outcome)
            return null;
        Health health = outcome is Outcome.Failed failed
            ? new Health.Stalled(failed.Reason, failed.Message)
            : new Health.Ready("TopicReady", $"topic {topic.TopicName} is up to date");
        var view = await GetTopicViewAsync(topic, observed, outcome, cancellationToken);
        await Status.WriteAsync(
            run.Desired.Manifest.Key,
            live => TopicStatus.Of(live, view, health, Status.Now),
            cancellationToken
        );
        return outcome;
    }

    protected override Task ReportHealthAsync(ObjectKey key, Health health, CancellationToken cancellationToken) =>
        Status.WriteAsync(key, live => TopicStatus.Of(live, null, health, Status.Now), cancellationToken);

    /// <returns>The outcome; null if replicas were changed and the remaining effects must be planned again.</returns>
    private async Task<Outcome?> AlterInKafkaAsync(
        ChangeRun run,
        ResourceKey cluster,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var change = run.Plan(observed);
        if (change?.Blocked is { } blocked)
            return new Outcome.Failed(blocked.Code, blocked.Explanation, IsRetried: false);
        var (due, offline) = SelectDueEffects(change?.Effects ?? [], observed.Topics[cluster]);
        var effects = due.ToLookup(effect => effect is TopicEffect.AddPartitions);
        await WriteAsync(run, cluster, effects[false], cancellationToken);
        if (await replicator.AdvanceAsync(run, observed, mustWaitForMoves: effects[true].Any(), cancellationToken))
            return null;
        await WriteAsync(run, cluster, effects[true], cancellationToken);
        if (offline is not null)
            throw new NotReadyException(
                "ReplicasBehind",
                $"waiting for a replica of {offline} to be in sync before {MoveThrottle.MinInSyncReplicas} changes"
            );
        return SuccessOutcome.For(run.Request.ChangeId, run.CompletedSteps, observed.Find(run.Desired.Manifest.Key));
    }

    /// <summary>
    /// Returns the effects to apply now. A change of <c>min.insync.replicas</c> is deferred while a partition has no
    /// in-sync replica, because Kafka would clear its eligible leader replicas (<see cref="MoveThrottle"/>).
    /// </summary>
    /// <returns>
    /// The effects, and the partition that the deferred change waits for; null if nothing is deferred.
    /// </returns>
    private static (ImmutableArray<Effect> Effects, PartitionId? Offline) SelectDueEffects(
        ImmutableArray<Effect> effects,
        ImmutableSortedDictionary<string, TopicView> views
    )
    {
        if (
            effects.OfType<TopicEffect.AlterTopicConfig>().SingleOrDefault() is not { } alter
            || !alter.Changes.ContainsKey(MoveThrottle.MinInSyncReplicas)
            || views[alter.Topic].Partitions.FirstOrDefault(partition => partition.InSyncReplicas.IsEmpty)
                is not { } offline
        )
            return (effects, null);
        var others = alter with { Changes = alter.Changes.Remove(MoveThrottle.MinInSyncReplicas) };
        return (
            others.Changes.IsEmpty ? effects.Remove(alter) : effects.Replace(alter, others),
            new PartitionId(alter.Topic, offline.Id)
        );
    }

    private async Task WriteAsync(
        ChangeRun run,
        ResourceKey cluster,
        IEnumerable<Effect> effects,
        CancellationToken cancellationToken
    )
    {
        foreach (var effect in effects)
        {
            // Wait until the KafkaCluster exists, even if the brokers already respond. Otherwise a later delete would
            // assume that the cluster is gone and orphan the topic.
            if (effect is TopicEffect.CreateTopic && !await Observer.ExistsAsync(cluster, cancellationToken))
                throw new KafkaAdminException(
                    isRejection: false,
                    $"{cluster} does not exist yet; its topics are created after it"
                );
            if (await topics.WriteAsync(cluster, effect, cancellationToken))
                run.CompletedSteps.Add(effect.Describe());
        }
    }

    private async Task<TopicView?> GetTopicViewAsync(
        KafkaTopic topic,
        ObservedState before,
        Outcome outcome,
        CancellationToken cancellationToken
    )
    {
        var observed =
            outcome is Outcome.Applied
                ? await Observer.WithTopicAsync(before, topic.ClusterKey, topic.TopicName, cancellationToken)
                : before;
        return observed.Topics[topic.ClusterKey].GetValueOrDefault(topic.TopicName);
    }
}

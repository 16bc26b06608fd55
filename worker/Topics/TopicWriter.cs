using System.Diagnostics;
using GitOpsKafka.Clients.Observers.Topics;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Worker.Topics;

/// <summary>Applies the topic effects of a plan to Kafka. Thread-safe.</summary>
internal sealed class TopicWriter(
    IKafkaAdminProvider kafka,
    TopicReader reader,
    TopicReplicator replicator,
    VerifiedWriter verified
)
{
    /// <summary>The result of a step in which a broker did not report a write that the controller accepted.</summary>
    public static StepResult.Requeue WaitForReport { get; } =
        new(ExternalReasons.WaitingForKafka, "waiting for Kafka to report the change") { Progress = "written" };

    /// <param name="observed">Contains the view from which the effects were planned.</param>
    /// <returns>Null if no write is left; otherwise the result of the step.</returns>
    public async Task<StepResult?> WriteAsync(
        ChangeRun run,
        ImmutableArray<Effect> effects,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var cluster = ((KafkaTopic)run.Desired.Value).ClusterKey;
        var policy = ServerPolicy.Of(cluster, observed);
        if (policy.MayIgnoreWrites && !effects.IsEmpty)
            return await WriteOnceAsync(run, cluster, effects, cancellationToken);

        var creation = effects.OfType<TopicEffect.CreateTopic>().SingleOrDefault();
        var addition = effects.OfType<TopicEffect.AddPartitions>().SingleOrDefault();
        // A lagging broker described the topic. Kafka would reject a repeated request.
        if (
            (creation is not null && run.Written<TopicEffect.CreateTopic>().Any())
            || (addition is not null && run.Written<Effect>().Contains(addition))
        )
            return WaitForReport;
        if (!policy.AllowsReplicaMoves)
            return null;
        if (creation is not null)
            return await CreateAsync(run, cluster, creation, cancellationToken);

        var deferred = effects.OfType<TopicEffect.AlterTopicConfig>().SingleOrDefault() is { } alter
            ? await AlterConfigAsync(run, cluster, alter, observed, cancellationToken)
            : null;
        var mustWaitForMoves = addition is not null;
        if (await replicator.AdvanceAsync(run, observed, mustWaitForMoves, cancellationToken) is { } moving)
            return moving;
        if (addition is not null)
        {
            await SendAsync(kafka.For(cluster), addition, cancellationToken);
            run.Record(addition);
        }

        return deferred;
    }

    /// <summary>Returns the block for writes that Kafka has accepted and still does not report, or null.</summary>
    public BlockReason? FindIgnoredWrites(ChangeRun run, ImmutableArray<Effect> remaining) =>
        !remaining.IsEmpty && verified.IsOverdue(run)
            ? new BlockReason(
                ExternalReasons.IgnoredByKafka,
                $"Kafka accepted this change but does not report it: {VerifiedWriter.Describe(remaining)}; "
                    + "remove it from the manifest, or stop the tool that reverts it"
            )
            : null;

    /// <summary>Sends one effect to Kafka. <see cref="TopicReplicator"/> changes the replication factor.</summary>
    public static Task SendAsync(IKafkaAdmin admin, Effect effect, CancellationToken cancellationToken) =>
        effect switch
        {
            TopicEffect.CreateTopic create => SendCreationAsync(admin, create, cancellationToken),
            TopicEffect.AddPartitions add => AddPartitionsAsync(admin, add.Topic, add.To, cancellationToken),
            TopicEffect.AlterTopicConfig alter => admin.AlterTopicConfigAsync(
                alter.Topic,
                alter.Changes,
                cancellationToken
            ),
            _ => throw new UnreachableException(),
        };

    /// <summary>
    /// Changes the configuration. A change of <c>min.insync.replicas</c> is deferred while a partition has no in-sync
    /// replica, because Kafka would clear its eligible leader replicas (<see cref="MoveThrottle"/>).
    /// </summary>
    /// <returns>What the deferred change waits for; null if nothing is deferred.</returns>
    private async Task<StepResult?> AlterConfigAsync(
        ChangeRun run,
        ResourceKey cluster,
        TopicEffect.AlterTopicConfig alter,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var offline = alter.Changes.ContainsKey(MoveThrottle.MinInSyncReplicas)
            ? observed
                .Topics[cluster][alter.Topic]
                .Partitions.FirstOrDefault(partition => partition.InSyncReplicas.IsEmpty)
            : null;
        var due = offline is null
            ? alter
            : alter with
            {
                Changes = alter.Changes.Remove(MoveThrottle.MinInSyncReplicas),
            };
        if (!due.Changes.IsEmpty)
        {
            await SendAsync(kafka.For(cluster), due, cancellationToken);
            run.Record(due);
        }

        if (offline is null)
            return null;
        return new StepResult.Requeue(
            "ReplicasBehind",
            $"waiting for a replica of {new PartitionId(alter.Topic, offline.Id)} to be in sync before "
                + $"{MoveThrottle.MinInSyncReplicas} changes"
        );
    }

    /// <returns>Null if the topic was created; otherwise what it waits for.</returns>
    private async Task<StepResult?> CreateAsync(
        ChangeRun run,
        ResourceKey key,
        TopicEffect.CreateTopic creation,
        CancellationToken cancellationToken
    )
    {
        // Wait until the KafkaCluster exists, even if the brokers already respond. Otherwise a later delete would
        // assume that the cluster is gone and orphan the topic.
        if (await reader.FindManagedClusterAsync(key, cancellationToken) is not { } cluster)
            return new StepResult.Requeue(
                "ClusterNotFound",
                $"{key} does not exist yet; its topics are created after it"
            );
        // Kafka places the partitions only on the brokers that have registered.
        if (cluster.Status?.HasStarted != true)
        {
            var running = (await kafka.For(key).DescribeClusterAsync(cancellationToken)).Brokers;
            if (cluster.BrokerIds().Except(running.Select(broker => broker.Id)) is { IsEmpty: false } missing)
                return new StepResult.Requeue(
                    "WaitingForBrokers",
                    $"waiting for the first start of {string.Join(", ", missing.Select(cluster.PodOf))}, so that "
                        + "the partitions are spread over all brokers"
                );
        }

        await SendAsync(kafka.For(key), ReplicationDefaults.Of(cluster).AddTo(creation), cancellationToken);
        run.Record(creation);
        return null;
    }

    private async Task<StepResult> WriteOnceAsync(
        ChangeRun run,
        ResourceKey cluster,
        ImmutableArray<Effect> effects,
        CancellationToken cancellationToken
    )
    {
        // A topic that was failing stays so, because its backoff counts from the first failure.
        var isFailing = run.Resource.Live?.IsCondition("Ready", "False") == true;
        return await verified.WriteOnceAsync(run, effects, effect =>
            SendAsync(kafka.For(cluster), effect, cancellationToken)
        ) ?? (isFailing ? WaitForReport with { Progress = "" } : WaitForReport);
    }

    /// <summary>
    /// Creates the topic with as many partitions as fit one request, and adds the rest with a second request. If the
    /// process stops in between, the next plan adds them.
    /// </summary>
    private static async Task SendCreationAsync(
        IKafkaAdmin admin,
        TopicEffect.CreateTopic create,
        CancellationToken cancellationToken
    )
    {
        var partitions = create.Partitions ?? TopicRequests.ClusterDefault;
        var replicationFactor = create.ReplicationFactor ?? TopicRequests.ClusterDefault;
        var initialPartitions = TopicPreview.InitialPartitionsOf(create);
        await admin.CreateTopicAsync(
            create.Topic,
            initialPartitions,
            replicationFactor,
            create.Config,
            cancellationToken
        );
        if (initialPartitions < partitions)
            await AddPartitionsAsync(admin, create.Topic, partitions, cancellationToken);
    }

    private static async Task AddPartitionsAsync(
        IKafkaAdmin admin,
        string topic,
        int count,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await admin.IncreasePartitionsAsync(topic, count, cancellationToken);
        }
        catch (ServerApiException failure) when (failure.Code == TopicRequests.InvalidPartitionsError)
        {
            // The topic already has this many partitions or more, so the plan came from outdated metadata. This happens
            // when the response to an earlier attempt was lost. The next attempt observes the topic again.
            throw new ServerApiException(isRejection: false, failure.Message, failure) { Code = failure.Code };
        }
    }
}

namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>Computes the status of a KafkaTopic. Pure.</summary>
public static class TopicStatus
{
    /// <summary>Reports <c>status.onlyObserved</c> while the condition Ready has another reason than Observed.</summary>
    private static readonly CheckResult NotAdopted = CheckResult.Unhealthy(
        "Adopted",
        ExternalReasons.Observed,
        "the topic was only observed, and it is adopted when it matches its manifest in the mode Manage"
    );

    /// <summary>Returns the current status.</summary>
    /// <param name="view">The topic in Kafka, or null if it does not exist or could not be described.</param>
    public static KafkaTopicStatus Of(KubeObject live, TopicView? view, Health health, DateTimeOffset now)
    {
        var previous = ResourceJson.TryRead<KafkaTopic>(live.Json)?.Status;
        var status = new KafkaTopicStatus
        {
            ObservedGeneration = live.Generation,
            Conditions = Conditions.Next(previous?.Conditions ?? [], health, live.Generation, now),
            Commit = live.Annotation(MetadataKeys.Commit),
            Partitions = view?.Partitions.Length ?? previous?.Partitions,
            ReplicationFactor = SettledFactorOf(view) ?? previous?.ReplicationFactor ?? view?.ReplicationFactor,
            TopicId = previous?.TopicId,
            AwaitedRestore = health switch
            {
                { Details.Holder: { } restore } => restore,
                Health.Ready or { Reason: TopicLosses.TopicLost } => null,
                _ => previous?.AwaitedRestore,
            },
            ConfirmedSpec = previous?.ConfirmedSpec,
        };

        // Only UpToDate adopts an observed topic. An earlier release recorded the mode only in the conditions.
        var isOnlyObserved =
            ExternalReasons.IsFromObserveMode(status)
            || (previous is not null && (previous.OnlyObserved == true || ExternalReasons.IsFromObserveMode(previous)));
        if (!isOnlyObserved)
            return status;
        status = status with { OnlyObserved = true };
        if (ExternalReasons.IsFromObserveMode(status) || health is Health.Ready || status.Partitions is null)
            return status;

        var notAdopted = Conditions.Next(previous!.Conditions, [NotAdopted], [NotAdopted.Type], live.Generation, now);
        return status with { Conditions = [.. status.Conditions, .. notAdopted] };
    }

    /// <summary>Returns the status of a topic that matches its manifest.</summary>
    /// <param name="factor">The replication factor, if a more reliable source than the view confirms it.</param>
    public static KafkaTopicStatus UpToDate(KubeObject live, TopicView view, int? factor, DateTimeOffset now)
    {
        // The message stays in the status while a newer change is blocked.
        var health = new Health.Ready("TopicReady", $"the last accepted change of topic {view.Name} was applied");
        var status = Of(live, view, health, now);
        return status with
        {
            ReplicationFactor = factor ?? status.ReplicationFactor,
            TopicId = view.FormatId(),
            OnlyObserved = null,
        };
    }

    /// <summary>Returns the health of a topic whose cluster has the mode Observe.</summary>
    public static Health HealthWhileObserved(KafkaTopic topic, TopicView? view) =>
        view is null
            ? new Health.Stalled(
                ExternalReasons.TopicNotFound,
                $"topic {topic.TopicName} does not exist, and the mode of {topic.ClusterKey} is Observe"
            )
            : new Health.Ready(
                ExternalReasons.Observed,
                $"topic {topic.TopicName} is only observed; the Blocked condition reports any difference"
            );

    /// <returns>The number of replicas of a partition that is not moving; null if all of them may be.</returns>
    private static int? SettledFactorOf(TopicView? view) =>
        view?.Partitions.FirstOrDefault(partition => !TopicReplicas.MayBeMoving(partition))?.Replicas.Length;
}

using GitOpsKafka.Cli.Simulation.Time;

namespace GitOpsKafka.Cli.Simulation.Kafka.Replicas;

/// <summary>
/// Updates leaders and in-sync replicas as the brokers of one cluster start, stop and catch up. Guarded by the
/// cluster's lock.
/// </summary>
/// <param name="cluster">The cluster name for the trace.</param>
internal sealed class SimulatedReplication(
    string cluster,
    SimulatedTopics topics,
    BrokerSet brokers,
    SimulatedFeatures features,
    Trace? trace
)
{
    /// <summary>Each occasion on which a partition fell below its <c>min.insync.replicas</c>, oldest first.</summary>
    public List<UnavailableWrite> UnavailableWrites { get; } = [];

    /// <summary>Starts a broker. Returns false if it was already up.</summary>
    public bool TryStart(KafkaNode broker, DateTimeOffset now)
    {
        if (!brokers.TryAdd(broker, now))
            return false;
        trace?.Add($"kafka {cluster}: broker {broker.Id} is up");
        var hasRegainedLeader = false;
        foreach (var (_, partition) in topics.Partitions)
            hasRegainedLeader |= partition.TryRegainLeader();
        if (hasRegainedLeader)
            brokers.RestartCatchUp(now);
        return true;
    }

    /// <summary>Stops a broker. Does nothing if it is already down.</summary>
    public void Stop(int broker, DateTimeOffset now)
    {
        if (!brokers.IsUp(broker))
            return;
        trace?.Add($"kafka {cluster}: broker {broker} is down");
        var before = topics.Partitions.ToDictionary(
            entry => entry.Partition,
            entry => entry.Partition.CountLiveInSync()
        );
        brokers.Remove(broker);
        foreach (var (topic, partition) in topics.Partitions)
        {
            var minInSync = topic.MinimumInSync(topics.DefaultMinimumInSync);
            var eligibleBelow = features.HasEligibleLeaders ? Math.Min(minInSync, topic.ReplicationFactor) : (int?)null;
            partition.OnBrokerDown(broker, eligibleBelow);
            if (before[partition] >= minInSync && partition.CountLiveInSync() < minInSync)
                RecordUnavailableWrite(partition, minInSync, now);
        }
    }

    /// <summary>
    /// Expires the sessions of unresponsive brokers, adds caught-up brokers to the ISR and completes due reassignments.
    /// The state is computed on each access, so no timer is needed.
    /// </summary>
    public void AdvanceTo(DateTimeOffset now)
    {
        foreach (var broker in brokers.Unresponsive.Expired(now))
            Stop(broker, now);
        foreach (var broker in brokers.TakeCaughtUp(now).Where(broker => !brokers.Unresponsive.Contains(broker)))
        {
            foreach (var (_, partition) in topics.Partitions)
                partition.Rejoin(broker);
        }

        foreach (var (topic, partition) in topics.Partitions)
        {
            partition.CompleteReassignmentIfDue(now);
            var minInSync = topic.MinimumInSync(topics.DefaultMinimumInSync);
            if (partition.StartsRejectingWrites(minInSync))
                RecordUnavailableWrite(partition, minInSync, now);
        }
    }

    private void RecordUnavailableWrite(SimulatedPartition partition, int minimum, DateTimeOffset now)
    {
        var (topic, inSync) = (partition.Key.Topic, partition.CountLiveInSync());
        UnavailableWrites.Add(new UnavailableWrite(now, topic, partition.Id, inSync, minimum));
        trace?.Add($"kafka {cluster}: {topic}-{partition.Id} has ISR size {inSync}, below the minimum of {minimum}");
    }
}

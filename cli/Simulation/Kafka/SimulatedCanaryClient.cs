using GitOpsKafka.Core.Canary;

namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>
/// Serves the canary's requests from one simulated cluster. A broker that is down refuses connections. An unresponsive
/// broker never responds, and it stalls the writes of each partition in whose ISR it is. Thread-safe.
/// </summary>
internal sealed class SimulatedCanaryClient(SimulatedKafkaCluster cluster, TimeProvider clock) : ICanaryClient
{
    private const int NotEnoughReplicas = 19;

    private static readonly TimeSpan RoundTrip = TimeSpan.FromMilliseconds(1);

    /// <summary>How often a stalled request checks whether it can complete.</summary>
    private static readonly TimeSpan StallInterval = TimeSpan.FromMilliseconds(100);

    private int _writes;

    public Task RefreshEndpointAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task<CanaryMetadata> DescribeAsync(BrokerView? broker, CancellationToken cancellationToken) =>
        RespondAsync(broker, RoundTrip, Describe, cancellationToken);

    public async Task<long> ProduceAsync(CanaryPartition partition, string value, CancellationToken cancellationToken)
    {
        var leader = partition.Leader ?? throw Failure($"partition {partition.Number} has no leader");
        var written = await RespondAsync(leader, NextWriteLatency(), () => Append(partition, value), cancellationToken);
        return written.Offset;
    }

    public Task<CanaryFetch> FetchAsync(CanaryPartition partition, long offset, CancellationToken cancellationToken)
    {
        var leader = partition.Leader ?? throw Failure($"partition {partition.Number} has no leader");
        return RespondAsync(leader, RoundTrip, () => Read(partition, offset), cancellationToken);
    }

    public void Dispose() { }

    /// <param name="broker">Null for any responsive broker.</param>
    /// <param name="respond">Runs under the cluster's lock. Returns null if the request stalls.</param>
    private async Task<T> RespondAsync<T>(
        BrokerView? broker,
        TimeSpan latency,
        Func<T?> respond,
        CancellationToken cancellationToken
    )
        where T : class
    {
        await Task.Delay(latency, clock, cancellationToken);
        while (true)
        {
            if (await cluster.RespondAsync(isWrite: false, TryRespond, cancellationToken) is { } response)
                return response;
            await Task.Delay(StallInterval, clock, cancellationToken);
        }

        T? TryRespond()
        {
            if (broker is null)
                return respond();
            if (cluster.Brokers.Unresponsive.Contains(broker.Id))
                return null;
            return cluster.Brokers.IsUp(broker.Id) ? respond() : throw Failure($"broker {broker.Id} is down");
        }
    }

    private CanaryMetadata Describe()
    {
        var brokers = cluster.Brokers.Live.Select(node => new BrokerView(node.Id, node.Host, 9092, node.Rack)).ToList();
        if (cluster.Topics.Find(CanaryTopic.Name) is not { } topic)
            return new CanaryMetadata([.. brokers], []);
        var partitions =
            from partition in topic.Partitions
            let view = partition.View
            let leader = brokers.Find(broker => broker.Id == view.Leader)
            select new CanaryPartition(
                topic.Id,
                view.Id,
                leader,
                partition.LeaderEpoch,
                view.Replicas,
                view.InSyncReplicas
            );
        return new CanaryMetadata([.. brokers], [.. partitions]);
    }

    /// <summary>Like Kafka, it finds the topic by name, and limits the minimum ISR size to the replicas.</summary>
    private Written? Append(CanaryPartition known, string value)
    {
        var (topic, partition) = FindOnLeader(known);
        var view = partition.View;
        var minimum = Math.Min(topic.MinimumInSync(cluster.Topics.DefaultMinimumInSync), view.Replicas.Length);
        if (view.InSyncReplicas.Length < minimum)
            throw new ServerApiException(isRejection: false, "too few replicas are in sync")
            {
                Code = NotEnoughReplicas,
            };
        if (view.InSyncReplicas.Any(cluster.Brokers.Unresponsive.Contains))
            return null;
        return new Written(partition.Log.Append(value));
    }

    private CanaryFetch Read(CanaryPartition known, long offset)
    {
        var (topic, partition) = FindOnLeader(known);
        if (topic.Id != known.TopicId || partition.LeaderEpoch != known.LeaderEpoch)
            throw Failure("the topic id or the leader epoch is outdated");
        if (offset < partition.Log.StartOffset || offset > partition.Log.EndOffset)
            throw Failure($"offset {offset} is out of range");
        return new CanaryFetch(partition.Log.StartOffset, partition.Log.ReadFrom(offset));
    }

    private (SimulatedTopic Topic, SimulatedPartition Partition) FindOnLeader(CanaryPartition known)
    {
        var topic = cluster.Topics.Find(CanaryTopic.Name);
        if (topic?.Partitions.ElementAtOrDefault(known.Number) is not { } partition)
            throw Failure($"partition {known.Number} does not exist");
        return partition.View.Leader == known.ServingBroker
            ? (topic, partition)
            : throw Failure($"broker {known.ServingBroker} does not lead partition {known.Number}");
    }

    /// <summary>Returns a repeatable latency from 2 to 12 ms, most often near the lower end.</summary>
    private TimeSpan NextWriteLatency()
    {
        var uniform = (Interlocked.Increment(ref _writes) * 0.618034) % 1;
        return TimeSpan.FromMilliseconds(Math.Round(2 + (10 * Math.Pow(uniform, 4))));
    }

    private static ServerApiException Failure(string message) => new(isRejection: false, message);

    private sealed record Written(long Offset);
}

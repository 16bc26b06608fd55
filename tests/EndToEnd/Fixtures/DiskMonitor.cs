using System.Diagnostics;
using GitOpsKafka.Clients.Kafka.Admin;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>Polls the log directories of brokers that are being added or removed.</summary>
/// <param name="topic">
/// The topic whose bytes are counted as they arrive. No client may write to it during the measurement.
/// </param>
internal sealed class DiskMonitor(KafkaAdmin admin, string topic, params int[] brokers)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    private readonly SortedDictionary<int, ImmutableArray<ReplicaSize>> _replicasByBroker = [];
    private readonly List<(long At, long Bytes)> _arrivals = [];

    /// <summary>The last replica count that each broker reported, ordered by broker id.</summary>
    public IEnumerable<(int Broker, int Replicas)> ReplicaCounts =>
        _replicasByBroker.Select(entry => (entry.Key, entry.Value.Length));

    /// <summary>The combined copy rate of the brokers, from the first observed arrival of data to the last.</summary>
    public double BytesPerSecond =>
        (_arrivals[^1].Bytes - _arrivals[0].Bytes)
        / Stopwatch.GetElapsedTime(_arrivals[0].At, _arrivals[^1].At).TotalSeconds;

    public async Task WatchAsync(Task change)
    {
        for (; !change.IsCompleted; await Task.Delay(Interval))
            await PollAsync();
        await change;
    }

    private async Task PollAsync()
    {
        try
        {
            foreach (var (broker, logDirs) in await admin.DescribeLogDirsAsync(CancellationToken.None))
            {
                if (brokers.Contains(broker) && logDirs is Observed<ImmutableArray<LogDirContents>>.Known known)
                    _replicasByBroker[broker] = [.. known.Value.SelectMany(directory => directory.Replicas)];
            }
        }
        catch (ServerApiException failure) when (!failure.IsRejection)
        {
            // The failure is temporary, and the next poll tries again.
        }

        var bytes = _replicasByBroker
            .Values.SelectMany(replicas => replicas)
            .Where(replica => replica.Partition.Topic == topic)
            .Sum(replica => replica.Bytes);
        if (bytes > _arrivals.LastOrDefault().Bytes)
            _arrivals.Add((Stopwatch.GetTimestamp(), bytes));
    }
}

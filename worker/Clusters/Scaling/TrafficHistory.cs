using GitOpsKafka.Core.Balancing;

namespace GitOpsKafka.Worker.Clusters.Scaling;

/// <summary>Holds the recent traffic of each cluster that rebalances automatically, by its UID. Thread-safe.</summary>
internal sealed class TrafficHistory(TimeProvider time)
{
    /// <summary>The number of periods between two samples over which the rates are averaged.</summary>
    public const int Periods = 5;

    private readonly ConcurrentDictionary<string, Traffic> _clusters = new(StringComparer.Ordinal);

    /// <summary>Returns the average bytes per second of each partition, or nothing before the second sample.</summary>
    public ImmutableDictionary<PartitionId, long> RatesOf(string uid) =>
        (_clusters.GetValueOrDefault(uid)?.Rates ?? [])
            .SelectMany(period => period)
            .GroupBy(rate => rate.Key, rate => rate.Value)
            .ToImmutableDictionary(partition => partition.Key, partition => (long)partition.Average());

    public bool IsSampleDue(string uid, TimeSpan period) =>
        !_clusters.TryGetValue(uid, out var last) || time.GetElapsedTime(last.SampledAt) >= period;

    public void Add(string uid, TrafficSample sample) =>
        _clusters[uid] = new Traffic(
            sample,
            time.GetTimestamp(),
            _clusters.TryGetValue(uid, out var last)
                ?
                [
                    .. last.Rates.TakeLast(Periods - 1),
                    sample.RatesSince(last.Sample, time.GetElapsedTime(last.SampledAt)),
                ]
                : []
        );

    public void Remove(string uid) => _clusters.TryRemove(uid, out _);

    private sealed record Traffic(
        TrafficSample Sample,
        long SampledAt,
        ImmutableArray<ImmutableDictionary<PartitionId, long>> Rates
    );
}

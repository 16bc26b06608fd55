using GitOpsKafka.Core.Kinds.Clusters.Growth;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;

namespace GitOpsKafka.Worker.Clusters.Growth;

/// <summary>Holds the recent disk usage of each cluster that this worker owns, by its UID. Thread-safe.</summary>
internal sealed class DiskHistory(TimeProvider time)
{
    private readonly ConcurrentDictionary<
        string,
        (ImmutableArray<DiskTrend> Trends, DiskForecast? Forecast)
    > _clusters = new(StringComparer.Ordinal);

    /// <summary>Raised with the UID when the forecast changes.</summary>
    public event Action<string>? Changed;

    public ImmutableArray<DiskTrend> TrendsOf(string uid) =>
        _clusters.TryGetValue(uid, out var cluster) ? cluster.Trends : [];

    public DiskTrend? Find(string uid, string pod, string logDir) =>
        TrendsOf(uid).FirstOrDefault(trend => trend.Pod == pod && trend.LogDir == logDir);

    public DiskForecast? ForecastOf(string uid) => _clusters.GetValueOrDefault(uid).Forecast;

    /// <param name="health">Null if Kafka did not respond.</param>
    public void Record(string uid, ClusterNodes nodes, KafkaHealthView? health)
    {
        var (previous, now) = (ForecastOf(uid), time.GetUtcNow());
        var trends = DiskTrend.Update(TrendsOf(uid), nodes, health, now);
        var forecast = DiskForecast.Of(trends, previous, now);
        _clusters[uid] = (trends, forecast);
        if (forecast != previous)
            Changed?.Invoke(uid);
    }

    public void Remove(string uid) => _clusters.TryRemove(uid, out _);
}

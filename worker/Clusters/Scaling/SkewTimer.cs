using GitOpsKafka.Core.Kinds.Clusters.Requests;

namespace GitOpsKafka.Worker.Clusters.Scaling;

/// <summary>Measures for how long every sample has found a measure skewed, for each measure. Not thread-safe.</summary>
internal sealed class SkewTimer
{
    private Dictionary<string, long> _since = [];

    /// <summary>The advice for the measure that has been skewed the longest; null if there is none.</summary>
    public Advice? Advice { get; private set; }

    public TimeSpan Duration { get; private set; }

    public void Set(ImmutableArray<Advice> sample, TimeProvider time)
    {
        var now = time.GetTimestamp();
        _since = sample.ToDictionary(advice => advice.Action, advice => _since.GetValueOrDefault(advice.Action, now));
        Advice = sample.MinBy(advice => _since[advice.Action]);
        Duration = Advice is null ? TimeSpan.Zero : time.GetElapsedTime(_since[Advice.Action], now);
    }
}

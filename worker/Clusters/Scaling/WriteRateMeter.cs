using GitOpsKafka.Core.Balancing;

namespace GitOpsKafka.Worker.Clusters.Scaling;

/// <summary>
/// Measures the write rates of partitions once for all plans of one rebalance. If the rates changed in every pass, the
/// leaders would be swapped forever. Not thread-safe; held only in memory.
/// </summary>
internal sealed class WriteRateMeter
{
    /// <summary>
    /// The maximum time between the two samples. Passes run every second; after a longer gap, such as a broker outage,
    /// the rate could be hours old.
    /// </summary>
    private static readonly TimeSpan MaxSamplePeriod = TimeSpan.FromMinutes(1);

    private (KafkaPlacementView View, long At)? _firstSample;
    private bool _hasRestarted;

    /// <summary>The rates as in <see cref="KafkaPlacementView.Rates"/>; null until they are measured.</summary>
    public ImmutableDictionary<PartitionId, long>? Rates { get; private set; }

    /// <summary>Uses rates that were measured elsewhere, unless this rebalance already has its rates.</summary>
    public void Adopt(Func<ImmutableDictionary<PartitionId, long>> rates) => Rates ??= rates();

    /// <summary>Adds a sample. Call it in each pass until the rates are available.</summary>
    public void AddSample(KafkaPlacementView view, TimeProvider time)
    {
        // Restart the measurement only once. If every pass takes this long, the rebalance would otherwise wait forever.
        if (_firstSample is not { } first || (!_hasRestarted && time.GetElapsedTime(first.At) > MaxSamplePeriod))
        {
            _hasRestarted = _firstSample is not null;
            _firstSample = first = (view, time.GetTimestamp());
        }

        var elapsed = time.GetElapsedTime(first.At);
        if (elapsed >= WriteRates.MinSampleInterval)
            Rates = WriteRates.Between(first.View, view, elapsed);
    }
}

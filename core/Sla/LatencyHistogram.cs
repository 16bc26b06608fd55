namespace GitOpsKafka.Core.Sla;

/// <summary>
/// Counts latencies in fixed buckets, so that histograms can be added. Within a bucket, values count as evenly spread.
/// Immutable.
/// </summary>
public sealed class LatencyHistogram
{
    /// <summary>The count of each bucket. Trailing empty buckets may be omitted.</summary>
    private readonly long[] _counts;

    private LatencyHistogram(long[] counts)
    {
        _counts = counts;
        Count = counts.Sum();
    }

    // csharpier-ignore
    /// <summary>
    /// The inclusive upper bound of each bucket in milliseconds. The bounds include the usual objectives, whose counts
    /// are therefore exact. The last bound is the longest canary timeout. Stored histories depend on these values.
    /// </summary>
    public static ImmutableArray<int> BoundsMs { get; } =
    [
        1, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25, 30, 40, 50, 60, 75, 100, 120, 150, 200, 250, 300, 400, 500, 600, 750,
        1000, 1200, 1500, 2000, 2500, 3000, 4000, 5000, 7500, 10_000, 15_000, 20_000, 30_000, 60_000,
    ];

    public static LatencyHistogram Empty { get; } = new([]);

    public long Count { get; }

    /// <summary>The buckets that are not empty, in ascending order.</summary>
    public IEnumerable<(int BoundMs, long Count)> Buckets =>
        _counts.Select((count, index) => (BoundMs: BoundsMs[index], Count: count)).Where(bucket => bucket.Count > 0);

    /// <summary>Returns a histogram with one latency, counted the given number of times.</summary>
    public static LatencyHistogram Of(TimeSpan latency, long count = 1)
    {
        var index = 0;
        while (index < BoundsMs.Length - 1 && latency.TotalMilliseconds > BoundsMs[index])
            index++;
        var counts = new long[index + 1];
        counts[index] = count;
        return new LatencyHistogram(counts);
    }

    public LatencyHistogram Add(LatencyHistogram other) => Combine(other, sign: 1);

    /// <summary>
    /// Returns what was added since <paramref name="earlier"/>, which must be a part of this histogram.
    /// </summary>
    public LatencyHistogram Subtract(LatencyHistogram earlier) => Combine(earlier, sign: -1);

    /// <param name="quantile">Greater than 0 and at most 1, such as 0.99.</param>
    /// <returns>Null if the histogram is empty.</returns>
    public TimeSpan? Quantile(double quantile)
    {
        var rank = quantile * Count;
        long below = 0;
        foreach (var (index, count) in _counts.Index())
        {
            if (count > 0 && below + count >= rank)
            {
                var width = BoundsMs[index] - LowerBoundMs(index);
                return TimeSpan.FromMilliseconds(LowerBoundMs(index) + (width * (rank - below) / count));
            }

            below += count;
        }

        return null;
    }

    /// <summary>
    /// Returns the number of latencies above the limit. It is an estimate unless the limit is a bound.
    /// </summary>
    public double CountAbove(TimeSpan limit)
    {
        double above = 0;
        foreach (var (index, count) in _counts.Index())
        {
            var share = (BoundsMs[index] - limit.TotalMilliseconds) / (BoundsMs[index] - LowerBoundMs(index));
            above += count * Math.Clamp(share, 0, 1);
        }

        return above;
    }

    private static int LowerBoundMs(int index) => index == 0 ? 0 : BoundsMs[index - 1];

    private LatencyHistogram Combine(LatencyHistogram other, int sign)
    {
        if (other.Count == 0)
            return this;
        var counts = new long[Math.Max(_counts.Length, other._counts.Length)];
        _counts.CopyTo(counts, 0);
        for (var index = 0; index < other._counts.Length; index++)
            counts[index] += sign * other._counts[index];
        return new LatencyHistogram(counts);
    }
}

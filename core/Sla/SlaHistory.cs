namespace GitOpsKafka.Core.Sla;

/// <summary>
/// The probe results of a cluster over time. Buckets become longer as they age, which bounds the size. A period without
/// a bucket is unknown, and counts neither as available nor as unavailable. Immutable.
/// </summary>
public sealed class SlaHistory
{
    /// <summary>Each length divides the next, so a bucket always lies within one longer bucket.</summary>
    private static readonly (TimeSpan MinAge, TimeSpan Length)[] Resolutions =
    [
        (TimeSpan.FromHours(1), TimeSpan.FromMinutes(5)),
        (TimeSpan.FromDays(1), TimeSpan.FromHours(1)),
        (TimeSpan.FromDays(7), TimeSpan.FromHours(6)),
    ];

    /// <summary>A gap of up to this length can lie between two probes of a running canary.</summary>
    private static readonly TimeSpan MaxProbeInterval = TimeSpan.FromMinutes(1);

    private SlaHistory(ImmutableArray<SlaBucket> buckets) => Buckets = buckets;

    /// <summary>The length of the buckets of the last hour.</summary>
    public static TimeSpan FinestResolution { get; } = TimeSpan.FromSeconds(10);

    /// <summary>The age at which a bucket is dropped. It is the longest window of an objective.</summary>
    public static TimeSpan Retention { get; } = TimeSpan.FromDays(90);

    public static SlaHistory Empty { get; } = new([]);

    /// <summary>The buckets, oldest first. They do not overlap.</summary>
    public ImmutableArray<SlaBucket> Buckets { get; }

    /// <summary>
    /// Returns the history of buckets in any order. A bucket that starts within another is added to it.
    /// </summary>
    public static SlaHistory Of(IEnumerable<SlaBucket> buckets)
    {
        var merged = ImmutableArray.CreateBuilder<SlaBucket>();
        foreach (var bucket in buckets.OrderBy(bucket => bucket.Start).ThenByDescending(bucket => bucket.Length))
        {
            if (merged.Count > 0 && bucket.Start < merged[^1].End)
                merged[^1] = merged[^1] with { Totals = merged[^1].Totals.Add(bucket.Totals) };
            else
                merged.Add(bucket);
        }

        return new SlaHistory(merged.ToImmutable());
    }

    public SlaHistory Add(SlaHistory other) => other.Buckets.IsEmpty ? this : Of([.. Buckets, .. other.Buckets]);

    /// <summary>Merges aged buckets into longer ones and drops those beyond <see cref="Retention"/>.</summary>
    public SlaHistory Compact(DateTimeOffset now) =>
        Of(Buckets.Where(bucket => bucket.End > now - Retention).Select(bucket => Coarsen(bucket, now)));

    /// <summary>Returns the buckets that overlap the period, including those that extend beyond it.</summary>
    public IEnumerable<SlaBucket> Between(DateTimeOffset from, DateTimeOffset to) =>
        Buckets.Where(bucket => bucket.End > from && bucket.Start <= to);

    /// <summary>Returns the sum of the buckets that overlap the period.</summary>
    public ProbeTotals Total(DateTimeOffset from, DateTimeOffset to) =>
        ProbeTotals.Sum(Between(from, to).Select(bucket => bucket.Totals));

    /// <summary>
    /// Returns the last known state before a time: the sum of the last buckets that had ended by then, for about the
    /// given length. If the canary had only just started, it is the first bucket. It is empty if the canary started
    /// later.
    /// </summary>
    public ProbeTotals TotalBefore(DateTimeOffset time, TimeSpan length)
    {
        var last = Buckets.LastOrDefault(bucket => bucket.End <= time);
        return last is null ? Total(time, time) : Total(last.End - length, last.Start);
    }

    /// <summary>Returns for how long the canary was running in a period.</summary>
    public TimeSpan MeasuredTime(DateTimeOffset from, DateTimeOffset to)
    {
        var measured = TimeSpan.Zero;
        var nextStart = to;
        foreach (var bucket in Between(from, to).Reverse())
        {
            var untilNext = nextStart - bucket.Start;
            measured += untilNext <= bucket.Length + MaxProbeInterval ? untilNext : bucket.Length;
            nextStart = bucket.Start;
        }

        return measured;
    }

    /// <summary>Returns the points of a chart, oldest first. Unknown periods have no point.</summary>
    /// <param name="step">
    /// The length of a point, in whole seconds. A bucket that is longer than the step remains one longer point.
    /// </param>
    public ImmutableArray<SlaBucket> Series(DateTimeOffset from, DateTimeOffset to, TimeSpan step)
    {
        var points = Between(from, to)
            .Select(bucket => bucket.Length < step ? SlaBucket.At(bucket.Start, step, bucket.Totals) : bucket);
        return Of(points).Buckets;
    }

    private static SlaBucket Coarsen(SlaBucket bucket, DateTimeOffset now)
    {
        foreach (var (minAge, length) in Resolutions)
        {
            var longer = SlaBucket.At(bucket.Start, length, bucket.Totals);
            if (length > bucket.Length && longer.End <= now - minAge)
                bucket = longer;
        }

        return bucket;
    }
}

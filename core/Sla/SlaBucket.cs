namespace GitOpsKafka.Core.Sla;

/// <summary>
/// The probes that were sent from <paramref name="Start"/> until just before <see cref="End"/>. Immutable.
/// </summary>
public sealed record SlaBucket(DateTimeOffset Start, TimeSpan Length, ProbeTotals Totals)
{
    public DateTimeOffset End => Start + Length;

    /// <summary>
    /// Returns the bucket that contains a time. It starts at a multiple of its length since the Unix epoch.
    /// </summary>
    /// <param name="length">A whole number of seconds.</param>
    public static SlaBucket At(DateTimeOffset time, TimeSpan length, ProbeTotals totals)
    {
        var seconds = time.ToUnixTimeSeconds();
        var start = DateTimeOffset.FromUnixTimeSeconds(seconds - (seconds % (long)length.TotalSeconds));
        return new SlaBucket(start, length, totals);
    }
}

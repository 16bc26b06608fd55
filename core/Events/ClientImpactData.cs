using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Core.Events;

/// <summary>
/// What the canary measured during a change. Fields that are added later must be optional. Immutable.
/// </summary>
/// <param name="Probes">The number of probes that succeeded or failed. At least 1.</param>
/// <param name="FailedProbes">The number of probes that were not acknowledged and consumed in time.</param>
/// <param name="LostRecords">The number of acknowledged canary records that Kafka lost.</param>
/// <param name="AvailabilityPercent">The percentage of probes that succeeded, rounded down to three decimals.</param>
/// <param name="LatencyP99Ms">The 99th percentile of the end-to-end latency. Null if no probe succeeded.</param>
/// <param name="PausedMs">The time for which this attempt was paused because an error budget burned too fast.</param>
public sealed record ClientImpactData(
    long Probes,
    long FailedProbes,
    long LostRecords,
    double AvailabilityPercent,
    long? LatencyP99Ms,
    long PausedMs
)
{
    /// <returns>Null if there were no probes, because the impact is then unknown.</returns>
    public static ClientImpactData? Of(ProbeTotals totals, TimeSpan paused)
    {
        if (totals.Availability is not { } availability)
            return null;
        return new ClientImpactData(
            totals.Probes,
            totals.Failed,
            totals.Lost,
            SlaText.ToPercent(availability, decimals: 3),
            totals.LatencyP99 is { } latency ? (long)Math.Ceiling(latency.TotalMilliseconds) : null,
            (long)paused.TotalMilliseconds
        );
    }

    /// <summary>
    /// Returns text such as <c>97.5% available (9 of 360 probes failed), p99 480ms, no records lost, paused for
    /// 62s</c>.
    /// </summary>
    public override string ToString()
    {
        var availability = AvailabilityPercent.ToString(CultureInfo.InvariantCulture);
        var probes = Probes == 1 ? "probe" : "probes";
        var latency = LatencyP99Ms is { } milliseconds ? $", p99 {milliseconds}ms" : "";
        var lost = LostRecords switch
        {
            0 => "no records",
            1 => "1 record",
            _ => $"{LostRecords} records",
        };
        var paused = PausedMs > 0 ? $", paused for {(PausedMs + 999) / 1000}s" : "";
        return $"{availability}% available ({FailedProbes} of {Probes} {probes} failed){latency}, {lost} lost{paused}";
    }
}

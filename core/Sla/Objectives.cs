namespace GitOpsKafka.Core.Sla;

/// <summary>The service level objectives of a cluster. Immutable.</summary>
/// <param name="Availability">The fraction of probes that must succeed, below 1; null if it has no objective.</param>
/// <param name="LatencyP99">The limit for 99% of the successful probes; null if latency has no objective.</param>
/// <param name="Window">The rolling period of the error budgets.</param>
/// <param name="Pause">When changes pause; null if they never do.</param>
public sealed record Objectives(double? Availability, TimeSpan? LatencyP99, TimeSpan Window, PausePolicy? Pause)
{
    private const double AllowedSlowFraction = 0.01;

    /// <summary>The indicators that have an objective.</summary>
    public IEnumerable<Indicator> Indicators
    {
        get
        {
            if (Availability is not null)
                yield return Indicator.Availability;
            if (LatencyP99 is not null)
                yield return Indicator.Latency;
        }
    }

    /// <summary>Returns the number of failed probes for availability, and of slow probes for latency.</summary>
    public double BadProbes(Indicator indicator, ProbeTotals totals)
    {
        if (indicator == Indicator.Availability)
            return totals.Failed;
        return LatencyP99 is { } limit ? totals.Latency.CountAbove(limit) : 0;
    }

    /// <summary>
    /// Returns how fast the probes use up the error budget. At a rate of 1, the budget lasts for exactly one window.
    /// Source: https://sre.google/workbook/alerting-on-slos/.
    /// </summary>
    /// <returns>Null if the indicator has no objective or no probe measured it.</returns>
    public double? BurnRate(Indicator indicator, ProbeTotals totals)
    {
        var measured = indicator == Indicator.Availability ? totals.Probes : totals.Latency.Count;
        if (measured == 0 || !Indicators.Contains(indicator))
            return null;
        var allowed = indicator == Indicator.Availability ? 1 - Availability!.Value : AllowedSlowFraction;
        // Rounding removes the error of 1 - 0.999, so that a rate that equals a threshold reaches it.
        return Math.Round(BadProbes(indicator, totals) / measured / allowed, 6);
    }
}

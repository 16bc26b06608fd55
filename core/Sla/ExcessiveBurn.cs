namespace GitOpsKafka.Core.Sla;

/// <summary>An error budget that burns too fast for a change to take its next step. Immutable.</summary>
/// <param name="Limit">The burn rate below which the change resumes.</param>
/// <param name="Probes">The number of probes in the window.</param>
/// <param name="BadProbes">The number of those that failed or, for latency, were too slow.</param>
/// <param name="Culprit">The only broker whose probes burn too fast; null if there is none.</param>
public sealed record ExcessiveBurn(
    Indicator Indicator,
    double Rate,
    double Limit,
    TimeSpan Window,
    long Probes,
    long BadProbes,
    int? Culprit
)
{
    /// <summary>
    /// With a strict objective, one bad probe would exceed any limit, but it is no evidence of a fault.
    /// </summary>
    private const int MinBadProbes = 2;

    /// <summary>
    /// A change may be the remedy for a fault that preceded it. It therefore pauses only if it makes that fault this
    /// much worse.
    /// </summary>
    private const int ToleratedWorsening = 2;

    /// <param name="recent">The probes of the pause window.</param>
    /// <param name="recentByBroker">The part of <paramref name="recent"/> whose broker is known.</param>
    /// <param name="baseline">The probes just before the change began.</param>
    /// <returns>
    /// Null if the change may proceed. That includes the case without recent probes, and the case without a baseline,
    /// in which the cluster may never have met its objectives.
    /// </returns>
    public static ExcessiveBurn? Find(
        Objectives objectives,
        ProbeTotals recent,
        IReadOnlyDictionary<int, ProbeTotals> recentByBroker,
        ProbeTotals baseline
    )
    {
        if (objectives.Pause is not { } policy || baseline.Probes == 0)
            return null;
        foreach (var indicator in objectives.Indicators)
        {
            var bad = objectives.BadProbes(indicator, recent);
            var limit = Math.Max(policy.BurnRate, ToleratedWorsening * (objectives.BurnRate(indicator, baseline) ?? 0));
            if (bad < MinBadProbes || objectives.BurnRate(indicator, recent) is not { } rate || rate < limit)
                continue;
            var culprit = FindCulprit(objectives, indicator, recentByBroker, limit);
            return new ExcessiveBurn(indicator, rate, limit, policy.Window, recent.Probes, (long)bad, culprit);
        }

        return null;
    }

    /// <summary>Returns the reason for the pause, with the figures.</summary>
    public string Describe()
    {
        var symptom = Indicator == Indicator.Availability ? "failed" : "were too slow";
        var culprit = Culprit is { } broker ? $", mostly because of broker {broker}" : "";
        return $"the {SlaText.Name(Indicator)} error budget burns at rate {Format(Rate)}: "
            + $"{BadProbes} of {Probes} canary probes {symptom} in {SlaText.Period(Window)}{culprit}";
    }

    /// <summary>Returns a phrase that follows "waiting for". It has no figure that changes during the pause.</summary>
    public string DescribeWait() =>
        $"the burn rate of the {SlaText.Name(Indicator)} error budget to fall below {Format(Limit)}";

    /// <summary>
    /// A majority of the bad probes is not enough: a slow follower slows the probes of every leader, and the leader
    /// that took over its partition has most of them.
    /// </summary>
    private static int? FindCulprit(
        Objectives objectives,
        Indicator indicator,
        IReadOnlyDictionary<int, ProbeTotals> byBroker,
        double limit
    )
    {
        if (byBroker.Count < 2)
            return null;
        var worst = byBroker.MaxBy(broker => objectives.BadProbes(indicator, broker.Value));
        var others = ProbeTotals.Sum(byBroker.Values).Subtract(worst.Value);
        var isAlone =
            objectives.BurnRate(indicator, worst.Value) >= limit && objectives.BurnRate(indicator, others) < limit;
        return isAlone ? worst.Key : null;
    }

    private static string Format(double rate) => rate.ToString("0.#", CultureInfo.InvariantCulture);
}

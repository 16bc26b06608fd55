namespace GitOpsKafka.Core.Sla;

/// <summary>Compares a history with the objectives at one point in time. Immutable.</summary>
/// <param name="Totals">The probes of the objectives' window.</param>
/// <param name="Recent">The probes of the last 5 minutes. It has none if the canary is not running.</param>
/// <param name="LostInLastHour">The number of records that Kafka lost in the last hour.</param>
/// <param name="Budgets">One budget for each objective that a probe of the window has measured.</param>
public sealed record SlaReport(
    Objectives Objectives,
    ProbeTotals Totals,
    ProbeTotals Recent,
    long LostInLastHour,
    ImmutableArray<ErrorBudget> Budgets
)
{
    public static SlaReport Of(SlaHistory history, Objectives objectives, DateTimeOffset now)
    {
        var from = now - objectives.Window;
        var totals = history.Total(from, now);
        var periods = ErrorBudget.BurnWindows.ToDictionary(
            window => window,
            window => history.Total(now - window, now)
        );

        var budgets = ImmutableArray.CreateBuilder<ErrorBudget>();
        foreach (var indicator in objectives.Indicators)
        {
            if (objectives.BurnRate(indicator, totals) is not { } averageRate)
                continue;
            var rates = ImmutableSortedDictionary.CreateBuilder<TimeSpan, double>();
            foreach (var (window, probes) in periods)
            {
                if (objectives.BurnRate(indicator, probes) is { } rate)
                    rates[window] = rate * MeasuredPart(history, window, now);
            }

            var used = averageRate * MeasuredPart(history, objectives.Window, now);
            budgets.Add(new ErrorBudget(indicator, 1 - used, rates.ToImmutable()));
        }

        return new SlaReport(
            objectives,
            totals,
            periods[TimeSpan.FromMinutes(5)],
            periods[TimeSpan.FromHours(1)].Lost,
            budgets.ToImmutable()
        );
    }

    /// <returns>Null if the indicator has no objective or no probe has measured it.</returns>
    public ErrorBudget? BudgetOf(Indicator indicator) =>
        Budgets.FirstOrDefault(budget => budget.Indicator == indicator);

    /// <summary>
    /// Returns the part of a window in which the canary ran. The other part uses no budget. Otherwise a few failures in
    /// the first minutes would exhaust the budget of a month and trigger every alert.
    /// </summary>
    private static double MeasuredPart(SlaHistory history, TimeSpan window, DateTimeOffset now) =>
        Math.Min(1, history.MeasuredTime(now - window, now) / window);
}

using GitOpsKafka.Core.Sla;
using GitOpsKafka.Queries.Charts;

namespace GitOpsKafka.Queries.Sla;

/// <summary>The service level of a cluster that has a canary. A null figure has not been measured. Immutable.</summary>
/// <param name="Window">The period that the figures cover, such as <c>30d</c>.</param>
/// <param name="Problem">Why the figures are missing or outdated.</param>
/// <param name="Availability">The availability in the requested range.</param>
/// <param name="Latency">The latency in the requested range.</param>
public sealed record SlaSummary(string Window, DataSourceProblem? Problem, TimeChart Availability, TimeChart Latency)
{
    public double? AvailabilityPercent { get; init; }

    public double? LatencyP99Ms { get; init; }

    public long Probes { get; init; }

    public long FailedProbes { get; init; }

    public long LostRecords { get; init; }

    /// <summary>One budget for each objective that a probe has measured.</summary>
    public ImmutableArray<BudgetSummary> Budgets { get; init; } = [];
}

/// <param name="RemainingPercent">At most 100, and negative if the budget is overspent.</param>
/// <param name="BurnRates">The rate over each period that has probes. At 1, the budget lasts for one window.</param>
public sealed record BudgetSummary(
    Indicator Indicator,
    double RemainingPercent,
    bool IsBurning,
    StatusLevel Level,
    ImmutableArray<BurnRate> BurnRates
)
{
    private const double LowBudget = 0.25;

    internal static BudgetSummary Of(ErrorBudget budget) =>
        new(
            budget.Indicator,
            SlaText.ToPercent(budget.Remaining, decimals: 1),
            budget.IsBurning,
            LevelOf(budget),
            [.. budget.BurnRates.Select(rate => new BurnRate(SlaText.Period(rate.Key), rate.Value))]
        );

    private static StatusLevel LevelOf(ErrorBudget budget)
    {
        if (budget.IsExhausted || budget.IsBurning)
            return StatusLevel.Error;
        return budget.Remaining < LowBudget ? StatusLevel.Warning : StatusLevel.Success;
    }
}

/// <param name="Period">A period that ends now, such as <c>5m</c>.</param>
public sealed record BurnRate(string Period, double Rate);

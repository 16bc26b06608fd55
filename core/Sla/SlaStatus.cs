using System.ComponentModel;

namespace GitOpsKafka.Core.Sla;

/// <summary>
/// The rounded figures of the objectives' window. The history has the exact and current ones. Immutable.
/// </summary>
public sealed record SlaStatus
{
    [Description("Period that the figures cover, such as 30d.")]
    public string? Window { get; init; }

    [Description("Percentage of probes that succeeded, such as 99.982%.")]
    public string? Availability { get; init; }

    [Description("Time in which 99% of the successful probes were produced and consumed, such as 12ms.")]
    public string? LatencyP99 { get; init; }

    [Description("Unused part of the availability objective's error budget, such as 82%. Negative if overspent.")]
    public string? AvailabilityBudgetRemaining { get; init; }

    [Description("Unused part of the latency objective's error budget, such as 82%. Negative if overspent.")]
    public string? LatencyBudgetRemaining { get; init; }

    [Description("Number of canary records that Kafka acknowledged and then lost.")]
    public long LostRecords { get; init; }

    [Description("What the canary measured during the last change of the cluster.")]
    public string? LastChange { get; init; }

    public static SlaStatus Of(SlaReport report, string? lastChange) =>
        new()
        {
            Window = SlaText.Period(report.Objectives.Window),
            Availability = report.Totals.Availability is { } availability ? SlaText.Percent(availability) : null,
            LatencyP99 = report.Totals.LatencyP99 is { } latency ? SlaText.Latency(latency) : null,
            AvailabilityBudgetRemaining = FormatRemaining(report.BudgetOf(Indicator.Availability)),
            LatencyBudgetRemaining = FormatRemaining(report.BudgetOf(Indicator.Latency)),
            LostRecords = report.Totals.Lost,
            LastChange = lastChange,
        };

    private static string? FormatRemaining(ErrorBudget? budget) =>
        budget is null ? null : SlaText.Percent(budget.Remaining, decimals: 0);
}

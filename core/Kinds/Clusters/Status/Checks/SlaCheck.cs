using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Core.Kinds.Clusters.Status.Checks;

/// <summary>Checks whether a cluster meets its service level objectives. Pure.</summary>
public static class SlaCheck
{
    public const string Type = "SlaHealthy";

    private const string ErrorBudgetExhausted = nameof(ErrorBudgetExhausted);

    private const string NoCanaryData = nameof(NoCanaryData);

    /// <param name="report">Null if the stored history could not be read.</param>
    /// <returns>Null if there are no objectives.</returns>
    public static CheckResult? Evaluate(Objectives objectives, SlaReport? report)
    {
        if (!objectives.Indicators.Any())
            return null;
        if (report is null)
            return CheckResult.Unknown(Type, NoCanaryData, "the stored results of the canary could not be read");
        if (report.LostInLastHour > 0)
            return CheckResult.Unhealthy(
                Type,
                "RecordsLost",
                "Kafka lost acknowledged canary records in the last hour"
            );

        var window = SlaText.Period(objectives.Window);
        if (report.Budgets.FirstOrDefault(budget => budget.IsBurning) is { } burning)
            return CheckResult.Unhealthy(
                Type,
                "ErrorBudgetBurning",
                $"the {SlaText.Name(burning.Indicator)} error budget burns too fast to last for {window}"
            );
        if (report.Budgets.FirstOrDefault(budget => budget.IsExhausted) is { } exhausted)
            return CheckResult.Unhealthy(
                Type,
                ErrorBudgetExhausted,
                $"the {SlaText.Name(exhausted.Indicator)} error budget of the last {window} is used up"
            );
        return report.Recent.Probes == 0
            ? CheckResult.Unknown(Type, NoCanaryData, "the canary has completed no probe in the last 5 minutes")
            : CheckResult.Healthy(Type, "ObjectivesMet", $"the objectives are met for the last {window}");
    }

    /// <summary>
    /// Returns whether a condition that is not True still shows no current fault. A budget can stay exhausted for weeks
    /// after the cluster has recovered.
    /// </summary>
    internal static bool IsOnlyInformational(Condition condition) =>
        condition is { Type: Type, Reason: ErrorBudgetExhausted or NoCanaryData };
}

namespace GitOpsKafka.Core.Sla;

/// <summary>The error budget of one objective. Immutable.</summary>
/// <param name="Remaining">The unused fraction: at most 1, and negative if the budget is overspent.</param>
/// <param name="BurnRates">The burn rate over each of the <see cref="BurnWindows"/> that has probes.</param>
public sealed record ErrorBudget(
    Indicator Indicator,
    double Remaining,
    ImmutableSortedDictionary<TimeSpan, double> BurnRates
)
{
    /// <summary>The periods over which burn rates are reported, shortest first.</summary>
    public static ImmutableArray<TimeSpan> BurnWindows { get; } =
    [
        TimeSpan.FromMinutes(5),
        TimeSpan.FromMinutes(30),
        TimeSpan.FromHours(1),
        TimeSpan.FromHours(6),
        TimeSpan.FromDays(3),
    ];

    public bool IsExhausted => Remaining <= 0;

    /// <summary>
    /// Whether one of the two paging alerts of https://sre.google/workbook/alerting-on-slos/ applies. The long window
    /// shows that the burn is significant, and the short window shows that it continues.
    /// </summary>
    public bool IsBurning =>
        Exceeds(14.4, TimeSpan.FromHours(1), TimeSpan.FromMinutes(5))
        || Exceeds(6, TimeSpan.FromHours(6), TimeSpan.FromMinutes(30));

    private bool Exceeds(double rate, TimeSpan longWindow, TimeSpan shortWindow) =>
        BurnRates.GetValueOrDefault(longWindow) > rate && BurnRates.GetValueOrDefault(shortWindow) > rate;
}

namespace GitOpsKafka.Core.Kinds.Clusters.Status.Checks;

/// <summary>Determines which health check results have changed enough to be reported. Pure.</summary>
public static class CheckTransitions
{
    /// <summary>
    /// Returns the results whose status has changed, and the unhealthy results whose reason has changed, because an
    /// under-replicated partition may go offline. The first result of a new cluster is included only if it is
    /// unhealthy.
    /// </summary>
    /// <param name="before">The conditions that were last reported.</param>
    public static ImmutableArray<CheckResult> Between(
        IReadOnlyList<Condition> before,
        ImmutableArray<CheckResult> results
    ) =>
        [
            .. results.Where(result =>
                IsTransition(before.FirstOrDefault(condition => condition.Type == result.Type), result)
            ),
        ];

    private static bool IsTransition(Condition? previous, CheckResult result) =>
        result.Status == "False"
            ? (previous?.Status, previous?.Reason) != (result.Status, result.Reason)
            : previous is not null && previous.Status != result.Status;
}

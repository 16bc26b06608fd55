namespace GitOpsKafka.Core.Status;

/// <summary>
/// Converts a <see cref="Health"/> to the conditions that Flux, Argo CD and <c>kubectl wait</c> read. Ready is always
/// present, Reconciling is present while work is in progress, and Stalled is present when a user must act. Source:
/// https://github.com/kubernetes-sigs/cli-utils/blob/master/pkg/kstatus/README.md.
/// </summary>
public static class Conditions
{
    /// <summary>Returns the conditions of a live GitOpsKafka resource; empty if it has no status.</summary>
    public static List<Condition> Of(KubeObject live) => live.Status.Read<List<Condition>>("conditions") ?? [];

    /// <summary>Returns a status that reports the health for the generation and the commit of a live resource.</summary>
    public static TStatus NextStatus<TStatus>(TStatus previous, KubeObject live, Health health, DateTimeOffset now)
        where TStatus : ResourceStatus =>
        previous with
        {
            ObservedGeneration = live.Generation,
            Conditions = Next(previous.Conditions, health, live.Generation, now),
            Commit = live.Annotation(MetadataKeys.Commit),
        };

    /// <summary>Returns the conditions for a health state.</summary>
    /// <param name="previous">
    /// The previous conditions. A condition whose status is unchanged keeps its transition time.
    /// </param>
    public static IReadOnlyList<Condition> Next(
        IReadOnlyList<Condition> previous,
        Health health,
        long generation,
        DateTimeOffset now
    ) =>
        [
            .. ConditionsFor(health)
                .Select(pair => Next(previous, pair.Type, pair.Status, health.Reason, health.Message, generation, now))
                .Select(next => next.Type == "Reconciling" ? next with { Details = health.Details } : next),
        ];

    /// <summary>Returns the conditions for the results of health checks. Ready does not depend on them.</summary>
    /// <param name="results">
    /// The results, or null if no check has run since the process started. Null keeps the previous conditions.
    /// </param>
    /// <param name="checkTypes">The condition types of all checks.</param>
    /// <inheritdoc cref="Next(IReadOnlyList{Condition}, Health, long, DateTimeOffset)"/>
    public static IEnumerable<Condition> Next(
        IReadOnlyList<Condition> previous,
        ImmutableArray<CheckResult>? results,
        IEnumerable<string> checkTypes,
        long generation,
        DateTimeOffset now
    ) =>
        results is { } found
            ? found.Select(result =>
                Next(previous, result.Type, result.Status, result.Reason, result.Message, generation, now)
            )
            : previous.Where(condition => checkTypes.Contains(condition.Type));

    /// <summary>
    /// Returns the condition that reports a blocked change. Ready does not depend on it, because the resource is still
    /// in its last applied state.
    /// </summary>
    /// <param name="previous">The block that the status already reports, or null if there is none.</param>
    public static Condition Blocked(ReportedBlock? previous, BlockReason reason, long generation, DateTimeOffset now) =>
        new()
        {
            Type = ReportedBlock.ConditionType,
            Status = "True",
            Reason = reason.Code,
            Message = reason.Explanation,
            Details = reason.Details is null ? null : new ConditionDetails { Block = reason.Details },
            ObservedGeneration = generation,
            LastTransitionTime = previous?.Since ?? TruncateToSeconds(now),
        };

    private static Condition Next(
        IReadOnlyList<Condition> previous,
        string type,
        string status,
        string reason,
        string message,
        long generation,
        DateTimeOffset now
    ) =>
        new()
        {
            Type = type,
            Status = status,
            Reason = reason,
            Message = message,
            ObservedGeneration = generation,
            LastTransitionTime = previous
                .FirstOrDefault(condition => condition.Type == type && condition.Status == status)
                ?.LastTransitionTime
                ?? TruncateToSeconds(now),
        };

    private static (string Type, string Status)[] ConditionsFor(Health health) =>
        health switch
        {
            Health.Ready => [("Ready", "True")],
            Health.Progressing => [("Ready", "Unknown"), ("Reconciling", "True")],
            Health.Retrying { IsRetryPending: true } =>
            [
                ("Ready", "False"),
                ("Reconciling", "True"),
                (FailedAttempt.ConditionType, "True"),
            ],
            Health.Retrying => [("Ready", "False"), ("Reconciling", "True")],
            Health.Unknown => [("Ready", "Unknown")],
            Health.Stalled => [("Ready", "False"), ("Stalled", "True")],
        };

    /// <summary>Truncates a time to whole seconds, which is the precision of the Kubernetes API.</summary>
    private static DateTimeOffset TruncateToSeconds(DateTimeOffset time) =>
        DateTimeOffset.FromUnixTimeSeconds(time.ToUnixTimeSeconds());
}

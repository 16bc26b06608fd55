namespace GitOpsKafka.Core.Rendering;

/// <summary>
/// A pod with the log levels that it should have. A pod reads its levels from its file when it starts, so only the
/// pods that exist during an edit need a request. The status of their resource lists them until then. Immutable.
/// </summary>
/// <param name="Levels">The result of <see cref="Logging.LevelsOf"/>.</param>
/// <param name="IsPending">Whether the status lists the pod, so that it may have any levels.</param>
public sealed record PodLogLevels(
    KubeObject Pod,
    ImmutableArray<KeyValuePair<string, LoggerLevel>> Levels,
    bool IsPending
)
{
    public const string PendingField = "logLevelsPending";

    public const string FieldDescription = "The pods that have not confirmed a change of their log levels yet.";

    public bool IsRunning => Pod.IsConditionTrue("Ready") && !Pod.IsTerminating;

    /// <summary>Whether the pod runs, and has not confirmed its levels.</summary>
    public bool IsDue => IsRunning && IsPending;

    /// <summary>Returns the names of the pods that the status of a resource lists.</summary>
    public static IReadOnlyList<string> PendingIn(KubeObject? live) => live?.Status.Read<string[]>(PendingField) ?? [];
}

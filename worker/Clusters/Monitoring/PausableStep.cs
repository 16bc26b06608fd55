namespace GitOpsKafka.Worker.Clusters.Monitoring;

/// <summary>Describes the next step of a change to the <see cref="PauseGate"/>.</summary>
/// <param name="Work">What the step belongs to, such as <c>rolling restart</c>.</param>
/// <param name="Since">
/// When the work began to affect clients; null if it has not, so that it cannot be the cause.
/// </param>
/// <param name="Done">The number of completed steps.</param>
/// <param name="Total">The total number of steps.</param>
/// <param name="TargetBrokerAsync">
/// Tries to make the next step restart or drain the given broker, and returns whether the step now does.
/// </param>
internal sealed record PausableStep(
    string Work,
    DateTimeOffset? Since,
    int Done,
    int Total,
    Func<int, Task<bool>> TargetBrokerAsync
);

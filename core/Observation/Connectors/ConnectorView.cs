namespace GitOpsKafka.Core.Observation.Connectors;

/// <summary>A connector as the Connect workers report it. Immutable.</summary>
/// <param name="Config">The whole configuration, with references in place of secrets.</param>
/// <param name="State">RUNNING, PAUSED, STOPPED, FAILED, UNASSIGNED or RESTARTING.</param>
/// <param name="Error">The one-line reason why the connector itself failed; null if it has not failed.</param>
public sealed record ConnectorView(
    ImmutableSortedDictionary<string, string> Config,
    string State,
    ImmutableArray<ConnectorTask> Tasks,
    string? Error = null
)
{
    private const string Failed = "FAILED";

    /// <summary>The state that was requested from Connect; null while the current state does not reveal it.</summary>
    public ConnectorState? TargetState =>
        State switch
        {
            "RUNNING" => ConnectorState.Running,
            "PAUSED" => ConnectorState.Paused,
            "STOPPED" => ConnectorState.Stopped,
            _ => null,
        };

    /// <summary>
    /// The error of the connector or, if it has none, of its first failed task. Null if nothing has failed.
    /// </summary>
    public string? Failure =>
        State == Failed ? Error ?? "the connector has failed"
        : Tasks.FirstOrDefault(task => task.State == Failed) is { } task ? $"task {task.Id} has failed: {task.Error}"
        : null;

    /// <summary>Whether the connector and all of its tasks are in the requested state.</summary>
    public bool IsSettled => TargetState is not null && Tasks.All(task => task.State == State);
}

namespace GitOpsKafka.Core.Kinds.Connectors;

/// <summary>
/// Computes the status of a KafkaConnector while its Connect cluster does not respond, and afterward. The conditions of
/// a pending or rejected change are kept, because the reconciler decides from them what to request. Pure.
/// </summary>
public static class ConnectorOutages
{
    /// <summary>The reason of a Ready condition that cannot be refreshed.</summary>
    public const string ConnectUnreachable = nameof(ConnectUnreachable);

    /// <summary>The state of a connector or a task that cannot be refreshed. Kafka Connect never reports it.</summary>
    public const string UnknownState = "UNKNOWN";

    /// <summary>Returns the health of a connector whose state cannot be read.</summary>
    public static Health HealthOf(string cause) =>
        new Health.Unknown(ConnectUnreachable, $"the state in Kafka Connect is unknown: {cause}");

    /// <summary>Returns the status during an outage, or null if it reports no state yet.</summary>
    public static KafkaConnectorStatus? During(
        KubeObject live,
        KafkaConnector connector,
        string cause,
        DateTimeOffset now
    )
    {
        if (connector.Status is not { State: not null } previous)
            return null;
        var next = ReportsOnlyState(live)
            ? ConnectorStatus.Of(live, HealthOf(cause), now)
            : WithOwnConditions(previous);
        return WithUnknownState(next);
    }

    /// <summary>
    /// Returns the status of a connector that differs from its resource, which is otherwise not refreshed. Returns null
    /// unless an outage has left its state unknown, or no change will refresh it because the change is blocked.
    /// </summary>
    /// <param name="view">Null if the connector does not exist.</param>
    public static KafkaConnectorStatus? After(
        KubeObject live,
        KafkaConnector connector,
        ConnectorView? view,
        DateTimeOffset now
    )
    {
        if (connector.Status is not { State: not null } previous)
            return null;
        if (previous.State != UnknownState && (view is null || ReportedBlock.Of(live) is null))
            return null;
        if (view is null)
        {
            var missing = new Health.Retrying(
                ReconcileProgress.TasksNotReady,
                $"connector {connector.ConnectorName} does not exist in Kafka Connect"
            );
            return ReportsOnlyState(live) ? ConnectorStatus.Of(live, missing, now) with { Tasks = [] } : null;
        }

        var reportable = ConnectorConfig.IsApplied(connector, view) ? view : WithoutErrors(view);
        var current = ConnectorStatus.FromView(live, reportable, previous.Restarts, willRestart: false, now);
        return ReportsOnlyState(live)
            ? current
            : WithOwnConditions(previous) with
            {
                State = current.State,
                Tasks = current.Tasks,
            };
    }

    /// <summary>A missing state stays missing, because a state marks a connector as adopted.</summary>
    public static KafkaConnectorStatus WithUnknownState(KafkaConnectorStatus status) =>
        status with
        {
            State = status.State is null ? null : UnknownState,
            Tasks = [.. status.Tasks.Select(task => new ConnectorTask { Id = task.Id, State = UnknownState })],
        };

    /// <summary>An error may quote a secret in a value that the manifest does not declare.</summary>
    private static ConnectorView WithoutErrors(ConnectorView view)
    {
        const string Hint = "see the error in Kafka Connect";
        return view with
        {
            Error = view.Error is null ? null : Hint,
            Tasks = [.. view.Tasks.Select(task => task.Error is null ? task : task with { Error = Hint })],
        };
    }

    /// <summary>Returns whether the conditions describe the tasks of the current spec, and not a change.</summary>
    internal static bool ReportsOnlyState(KubeObject live) =>
        live.IsStatusCurrent
        && live.FindCondition("Ready")?.Reason
            is ConnectorStatus.ConnectorReady
                or ConnectorStatus.ConnectorFailed
                or ConnectorStatus.OffsetRequestFailed
                or ReconcileProgress.TasksNotReady
                or ReconcileProgress.NoTasks
                or ConnectUnreachable;

    /// <summary>The other conditions, such as that of a blocked change, have their own writers.</summary>
    private static KafkaConnectorStatus WithOwnConditions(KafkaConnectorStatus status) =>
        status with
        {
            Conditions =
            [
                .. status.Conditions.Where(condition =>
                    condition.Type is "Ready" or "Reconciling" or "Stalled" or FailedAttempt.ConditionType
                ),
            ],
        };
}

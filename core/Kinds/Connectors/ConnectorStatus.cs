using GitOpsKafka.Core.Kinds.Connectors.Rules;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Connectors;

/// <summary>Computes the status of a KafkaConnector. Pure.</summary>
public static class ConnectorStatus
{
    /// <summary>The reason of a connector that has failed and is not restarted automatically.</summary>
    public const string ConnectorFailed = nameof(ConnectorFailed);

    internal const string ConnectorReady = nameof(ConnectorReady);

    /// <summary>The reason of a connector in its desired state, but maybe not at the requested offsets.</summary>
    internal const string OffsetRequestFailed = nameof(OffsetRequestFailed);

    /// <summary>How long a running connector may take to generate its tasks, which includes a rebalance.</summary>
    private static readonly TimeSpan TaskGenerationGrace = TimeSpan.FromMinutes(1);

    /// <summary>
    /// MirrorMaker's connectors have no tasks while no topic or group matches, or while they are disabled. Source:
    /// their <c>taskConfigs</c> methods.
    /// </summary>
    private static readonly ConnectorPlugin[] IdlePlugins =
    [
        new() { Class = "org.apache.kafka.connect.mirror.MirrorSourceConnector" },
        new() { Class = "org.apache.kafka.connect.mirror.MirrorCheckpointConnector" },
        new() { Class = "org.apache.kafka.connect.mirror.MirrorHeartbeatConnector" },
    ];

    /// <summary>
    /// Returns the status with updated conditions. It keeps the last reported state of the connector and its tasks.
    /// </summary>
    public static KafkaConnectorStatus Of(KubeObject live, Health health, DateTimeOffset now)
    {
        var previous = ResourceJson.TryRead<KafkaConnector>(live.Json)?.Status ?? new KafkaConnectorStatus();
        // The new conditions replace those that may be the only record of the mode Observe.
        if (ExternalReasons.IsFromObserveMode(previous))
            previous = previous with { OnlyObserved = true };
        return Conditions.NextStatus(previous, live, health, now);
    }

    /// <summary>Returns the status of a connector that has the desired configuration in Kafka Connect.</summary>
    /// <param name="restarts">The number of consecutive restarts after a failure.</param>
    /// <param name="willRestart">Whether a failed connector or task will be restarted automatically.</param>
    /// <param name="offsets">The record of the request in <c>spec.offsets</c>; null for none.</param>
    public static KafkaConnectorStatus FromView(
        KubeObject live,
        ConnectorView view,
        int restarts,
        bool willRestart,
        DateTimeOffset now,
        KafkaOperation? offsets = null
    )
    {
        var health =
            LacksTasks(view) && IsTaskGenerationOverdue(live, now)
                ? new Health.Retrying(
                    ReconcileProgress.NoTasks,
                    "the connector is running, but it has generated no tasks and copies no records; "
                        + "Kafka Connect reports the cause only in the log of its worker"
                )
                : HealthOf(Redact(live, view), willRestart);
        if (
            health is Health.Ready
            && offsets?.Status is { Phase: OperationPhase.Canceled or OperationPhase.Unconfirmed } failure
        )
            health = new Health.Ready(
                OffsetRequestFailed,
                $"spec.offsets has failed ({failure.Phase}: {failure.Message}); check the offsets, and remove the "
                    + "request or give it a new id"
            );
        return FromView(live, view, health, restarts, now);
    }

    /// <summary>
    /// Returns the status after a restart whose result is not known yet. If the connector fails again immediately, the
    /// failure gets a new transition time.
    /// </summary>
    /// <param name="restarts">The number of consecutive restarts after a failure.</param>
    public static KafkaConnectorStatus Restarted(
        KubeObject live,
        ConnectorView view,
        int restarts,
        DateTimeOffset now
    ) => FromView(live, view, HealthAfterRestart(Redact(live, view)), restarts, now);

    /// <summary>A connector whose attempts to generate tasks fail stays RUNNING, and Connect keeps retrying.</summary>
    private static bool LacksTasks(ConnectorView view) =>
        view is { TargetState: ConnectorState.Running, Tasks.IsEmpty: true }
        && !Array.Exists(IdlePlugins, plugin =>
            plugin.MatchesName(view.Config.GetValueOrDefault("connector.class", ""))
        );

    private static bool IsTaskGenerationOverdue(KubeObject live, DateTimeOffset now)
    {
        var conditions = ResourceJson.TryRead<KafkaConnector>(live.Json)?.Status?.Conditions ?? [];
        return conditions.Any(condition =>
            condition.Type == "Ready"
            && condition.ObservedGeneration == live.Generation
            && (
                condition.Reason == ReconcileProgress.NoTasks
                || (
                    condition.Reason == ReconcileProgress.TasksNotReady
                    && now - condition.LastTransitionTime > TaskGenerationGrace
                )
            )
        );
    }

    private static ConnectorView Redact(KubeObject live, ConnectorView view) =>
        PreservedConfig.HideInErrors(LiveRelatedResources.Read(live) as KafkaConnector, view);

    private static KafkaConnectorStatus FromView(
        KubeObject live,
        ConnectorView view,
        Health health,
        int restarts,
        DateTimeOffset now
    )
    {
        var next = Of(live, health, now);
        // The first state would mark the connector as adopted, which only a completed change may do.
        var mayBeForeign = next.State is null && ServerPolicy.ForKindOf(ResourceKinds.ParentOf(live)).HasOtherOwners;
        return next with
        {
            OnlyObserved = mayBeForeign ? true : next.OnlyObserved,
            State = view.State,
            Tasks = Redact(live, view).Tasks,
            Restarts = restarts,
        };
    }

    internal static Health HealthAfterRestart(ConnectorView view) =>
        new Health.Progressing(ReconcileProgress.TasksNotReady, $"restarted after a failure: {view.Failure}");

    /// <summary>
    /// Returns the health of a connector. A connector that is moving to another Connect worker does not count as a
    /// change in progress.
    /// </summary>
    internal static Health HealthOf(ConnectorView view, bool willRestart) =>
        view switch
        {
            { Failure: { } failure } => willRestart
                ? new Health.Retrying(ReconcileProgress.TasksNotReady, failure)
                : new Health.Stalled(
                    ConnectorFailed,
                    $"{failure}; to restart the connector, set annotation {NodeAnnotations.RestartReason} "
                        + "to a value that it has not had"
                ),
            _ when LacksTasks(view) => new Health.Progressing(
                ReconcileProgress.TasksNotReady,
                "the connector is running, but it has no tasks yet"
            ),
            { IsSettled: true } => new Health.Ready(
                ConnectorReady,
                $"the connector is {view.State.ToLowerInvariant()} with {Print.Count(view.Tasks.Length, "task")}"
            ),
            _ => new Health.Progressing(
                ReconcileProgress.TasksNotReady,
                $"the connector is {view.State.ToLowerInvariant()}, but it or some of its tasks have not "
                    + "reached the desired state yet"
            ),
        };
}

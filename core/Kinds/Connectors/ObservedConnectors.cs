namespace GitOpsKafka.Core.Kinds.Connectors;

/// <summary>Computes the status of a connector whose Connect cluster has the mode Observe. Pure.</summary>
public static class ObservedConnectors
{
    /// <summary>A connector that differs gets no state, because a state marks it as adopted.</summary>
    /// <param name="view">Null if the connector does not exist.</param>
    public static KafkaConnectorStatus StatusOf(
        KubeObject live,
        KafkaConnector connector,
        ConnectorView? view,
        DateTimeOffset now
    ) =>
        view is not null && ConnectorConfig.IsApplied(connector, view)
            ? ConnectorStatus.FromView(live, view, restarts: 0, willRestart: false, now)
            : ConnectorStatus.Of(live, HealthOf(connector, view), now);

    /// <summary>
    /// Returns the status of a connector that differs from its manifest, if it has failed or recovered since
    /// <see cref="StatusOf"/> reported it. Otherwise, returns null.
    /// </summary>
    public static KafkaConnectorStatus? Refresh(
        KubeObject live,
        KafkaConnector connector,
        ConnectorView? view,
        DateTimeOffset now
    )
    {
        if (view is null || connector.Status is not { } status || status.ObservedGeneration != live.Generation)
            return null;
        var isAffected = status.Conditions.FirstOrDefault(condition => condition.Type == "Ready")?.Reason switch
        {
            ExternalReasons.Observed => view.Failure is not null,
            ExternalReasons.ObservedFailure => view.Failure is null,
            _ => false,
        };
        return isAffected ? ConnectorStatus.Of(live, HealthOf(connector, view), now) : null;
    }

    internal static bool ReportsFailure(KubeObject? live) =>
        live?.FindTrueCondition("Stalled") is { Reason: ExternalReasons.ObservedFailure };

    private static Health HealthOf(KafkaConnector connector, ConnectorView? view)
    {
        if (view is null)
        {
            return new Health.Stalled(
                ServiceReasons.ConnectorNotFound,
                $"connector {connector.ConnectorName} does not exist, and the mode of {connector.ConnectKey} is Observe"
            );
        }

        // The error is left out, because it may quote a secret in a value that the manifest does not declare.
        return view.Failure is not null
            ? new Health.Stalled(
                ExternalReasons.ObservedFailure,
                $"connector {connector.ConnectorName} or one of its tasks has failed; see its status in Kafka Connect"
            )
            : new Health.Ready(
                ExternalReasons.Observed,
                $"connector {connector.ConnectorName} is only observed; the Blocked condition reports any difference"
            );
    }
}

using GitOpsKafka.Core.Kinds.Connectors;

namespace GitOpsKafka.Worker.Connectors;

/// <summary>Applies planned connector effects through the REST API of Kafka Connect.</summary>
internal static class ConnectorWriter
{
    /// <summary>Applies the connector effects in order and records them in the run. It skips other effects.</summary>
    public static async Task WriteAsync(
        IConnectApi connect,
        ChangeRun run,
        IEnumerable<Effect> effects,
        CancellationToken cancellationToken
    )
    {
        foreach (var effect in effects)
        {
            if (await WriteAsync(connect, effect, cancellationToken))
                run.RecordOnce(effect);
        }
    }

    /// <summary>Returns the wait for Connect workers that have accepted a write but do not report it yet.</summary>
    public static StepResult.Requeue WaitUntilApplied(ResourceKey connect) =>
        new("ConnectorNotTaken", $"the workers of {connect} have not applied the connector configuration yet")
        {
            Progress = "submitted",
        };

    /// <returns>False if the effect is not a connector effect.</returns>
    private static async Task<bool> WriteAsync(IConnectApi connect, Effect effect, CancellationToken cancellationToken)
    {
        var call = effect switch
        {
            ConnectorEffect.CreateConnector create => connect.CreateConnectorAsync(
                create.Connector,
                create.State,
                create.Config,
                cancellationToken
            ),
            ConnectorEffect.ConfigureConnector configure => connect.ConfigureConnectorAsync(
                configure.Connector,
                configure.Config,
                cancellationToken
            ),
            ConnectorEffect.SetConnectorState set => connect.SetStateAsync(set.Connector, set.State, cancellationToken),
            ConnectorEffect.RestartConnector restart => connect.RestartFailedAsync(
                restart.Connector,
                cancellationToken
            ),
            _ => null,
        };
        await (call ?? Task.CompletedTask);
        return call is not null;
    }
}

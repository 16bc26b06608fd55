using GitOpsKafka.Controllers.Connect;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Rendering;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Connectors;

/// <summary>
/// Reconciles a KafkaConnector. It applies the resource and then configures the connector in Kafka Connect.
/// <see cref="ConnectLoop"/> reports the state of its tasks afterward.
/// </summary>
internal sealed class ConnectorApplier(
    UncachedObserver observer,
    ObjectWriter writer,
    StatusWriter status,
    ProgressDeadlineFactory deadlines,
    IConnectApiProvider connects,
    ConnectRejections rejections
) : KafkaResourceApplier(observer, writer, status, deadlines)
{
    public override string Kind => KafkaConnector.KindName;

    protected override ResourceKey ParentOf(Resource resource) => ((KafkaConnector)resource).ConnectKey;

    protected override async Task<Outcome?> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var connector = (KafkaConnector)run.Desired.Value;
        var connect = connects.For(connector.ConnectKey);
        observed = await ObserveAsync(connect, connector, observed, cancellationToken);
        var change = run.Plan(observed);
        if (change?.Blocked is { } blocked)
            return new Outcome.Failed(blocked.Code, blocked.Explanation, IsRetried: false);
        try
        {
            foreach (var effect in change?.Effects ?? [])
            {
                if (await WriteAsync(connect, effect, cancellationToken))
                    run.CompletedSteps.Add(effect.Describe());
            }
        }
        catch (KafkaAdminException rejection) when (rejection.IsRejection)
        {
            if (
                await rejections.FindReasonToWaitAsync(run, connector.ConnectKey, rejection, cancellationToken) is
                { } reason
            )
                throw reason;
            throw;
        }

        observed = await ObserveAsync(connect, connector, observed, cancellationToken);
        if (
            observed.Connectors[connector.ConnectKey].GetValueOrDefault(connector.ConnectorName) is not { } view
            || !ConnectorConfig.IsApplied(connector, view)
        )
            throw new NotReadyException(
                "ConnectorNotTaken",
                $"the workers of {connector.ConnectKey} have not applied the connector configuration yet"
            )
            {
                Progress = "submitted",
            };
        var restartRequest = observed.Find(run.Desired.Manifest.Key)?.Annotation(NodeAnnotations.RestartReason);
        await Status.WriteAsync(
            run.Desired.Manifest.Key,
            live =>
                ConnectorStatus.FromView(
                    live,
                    view,
                    restarts: 0,
                    connector.Spec.AutoRestart is not null,
                    Status.Now
                ) with
                {
                    RestartedFor = restartRequest,
                },
            cancellationToken
        );
        return SuccessOutcome.For(run.Request.ChangeId, run.CompletedSteps, observed.Find(run.Desired.Manifest.Key));
    }

    protected override Task ReportHealthAsync(ObjectKey key, Health health, CancellationToken cancellationToken) =>
        Status.WriteAsync(key, live => ConnectorStatus.Of(live, health, Status.Now), cancellationToken);

    private static async Task<ObservedState> ObserveAsync(
        IConnectApi connect,
        KafkaConnector connector,
        ObservedState observed,
        CancellationToken cancellationToken
    ) => observed.WithView(connector.ConnectKey, await connect.DescribeConnectorsAsync(cancellationToken));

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

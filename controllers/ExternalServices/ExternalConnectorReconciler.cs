using GitOpsKafka.Controllers.Connectors;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Kinds.ExternalServices;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.ExternalServices;

/// <summary>
/// The steps of <see cref="ConnectorController"/> that differ on an external Connect cluster. Thread-safe.
/// </summary>
internal sealed class ExternalConnectorReconciler(ExternalServiceReader services, StatusWriter status)
{
    /// <summary>Returns the resource of a change, together with its Connect cluster if that is external.</summary>
    public async Task<ObservedState> ObserveResourcesAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var connect = ((KafkaConnector)run.Desired.Value).ConnectKey;
        return connect.IsExternalService()
            ? await services.ObserveAsync(run, connect, cancellationToken)
            : run.Resource.ToObservedState();
    }

    /// <summary>Completes a change with only a status if the mode is Observe.</summary>
    /// <returns>Null if the connector must be written.</returns>
    public async Task<StepResult?> CompleteIfObservedAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var connector = (KafkaConnector)run.Desired.Value;
        if (observed.FindExternalService(connector.ConnectKey)?.CommonSpec().Mode != ManagementMode.Observe)
            return null;

        var view = observed.Connectors[connector.ConnectKey].GetValueOrDefault(connector.ConnectorName);
        await status.WriteAsync(
            run.Resource,
            live => ObservedConnectors.StatusOf(live, connector, view, status.Now),
            cancellationToken
        );
        return run.Complete(observed);
    }

    /// <summary>
    /// Records in the outcome of a deletion that <see cref="ConnectorRemover"/> will keep the connector.
    /// </summary>
    public async Task RecordIfKeptAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        if (
            !run.IsObjectDeleted
            && ResourceKinds.ParentOf(run.Live).IsExternalService()
            && !await services.MayDeleteAsync(run.Live, cancellationToken)
        )
            run.RecordOnce(new ExternalServiceEffect.KeepConnector(ConnectorRemover.NameOf(run.Live)));
    }
}

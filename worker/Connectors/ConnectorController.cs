using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Worker.Approvals;
using GitOpsKafka.Worker.Deletions;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Connectors;

/// <summary>
/// Reconciles a KafkaConnector. It applies the resource and then configures the connector in Kafka Connect.
/// <see cref="ConnectLoop"/> reports the state of its tasks afterward.
/// </summary>
internal sealed class ConnectorController(
    ResourceApplier resources,
    CachedReader cache,
    DependentDeleter deleter,
    StatusWriter status,
    IConnectApiProvider connects,
    ConnectRejections rejections,
    PolicyReader policies,
    OffsetChanger offsets,
    ConnectorRestarter restarts,
    ApprovalGuard approvals,
    DeletionGate gate
) : ServerObjectController(KafkaConnector.KindName, resources, cache, status)
{
    public override ChangeRun CreateRun(RunContext context, DesiredResource desired) =>
        new ConnectorRun(context, desired);

    public override ResourceKey ParentOf(DesiredResource desired) => ((KafkaConnector)desired.Value).ConnectKey;

    public override async Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        if (!run.IsObjectDeleted && !await policies.MayDeleteAsync(run.Live, cancellationToken))
            run.RecordOnce(new ExternalEffect.KeepConnector(ConnectorRemovalLoop.NameOf(run.Live)));
        return await deleter.DeleteWithFinalizerAsync(
            run,
            connect => connects.For(connect).DescribeConnectorsAsync(cancellationToken),
            cancellationToken
        );
    }

    public override object StatusOf(KubeObject live, Health health, DateTimeOffset now) =>
        ConnectorStatus.Of(live, health, now);

    public override object? StatusWithoutParent(KubeObject live, ObservedState observed, DateTimeOffset now) =>
        base.StatusWithoutParent(live, observed, now) is KafkaConnectorStatus waiting
            ? ConnectorOutages.WithUnknownState(waiting)
            : null;

    protected override bool MayBeBlockedByServer(DesiredResource desired) =>
        base.MayBeBlockedByServer(desired) || ((KafkaConnector)desired.Value).Spec.PreservedConfig is { Count: > 0 };

    protected override Task<StepResult?> CheckAsync(ChangeRun run, CancellationToken cancellationToken) =>
        offsets.SkipAsync(run, cancellationToken);

    protected override async Task<ObservedState> ObserveAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var connect = ParentOf(run.Desired);
        var views = await connects.For(connect).DescribeConnectorsAsync(cancellationToken);
        var observed = (await policies.ObserveAsync(run, connect, cancellationToken)).WithView(connect, views);
        observed = await offsets.ObserveAsync((KafkaConnector)run.Desired.Value, observed, cancellationToken);
        return await restarts.ObserveAsync(run, observed, cancellationToken);
    }

    protected override async Task<StepResult> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var connector = (KafkaConnector)run.Desired.Value;
        var change = run.Plan(observed);
        if (change?.Blocked is { } blocked)
            return await StallAsync(run, blocked, cancellationToken);

        if (ServerPolicy.Of(connector.ConnectKey, observed).IsReadOnly)
        {
            var found = observed.Connectors[connector.ConnectKey].GetValueOrDefault(connector.ConnectorName);
            await Status.WriteAsync(
                run.Resource,
                live => ObservedConnectors.StatusOf(live, connector, found, Status.Now) with { OnlyObserved = true },
                cancellationToken
            );
            return run.Complete(observed);
        }

        // The reconciler does not observe a Connect cluster before its first connector, which may be an adopted one.
        var hazards = (change?.Effects ?? [])
            .OfType<ConnectorEffect.ConfigureConnector>()
            .SelectMany(effect => ConnectorRisks.Of(effect, connector, observed));
        if (
            NeededApproval.ForUpdate(hazards, run.Desired) is { } needed
            && await approvals.CheckAsync(run, needed, cancellationToken) is { } unapproved
        )
            return await StallAsync(run, unapproved, cancellationToken);

        var record = OffsetRequests.FindRecord(connector, observed);
        if (record is not null)
            OperationRunner.ListResult(run, record);

        try
        {
            if (change?.Effects.Any(effect => effect is ConnectorEffect.ChangeConnectorOffsets) == true)
                return await ChangeOffsetsAsync(run, change, observed, cancellationToken);
            var write = () => WriteAsync(run, change?.Effects ?? [], observed, cancellationToken);
            if (await restarts.WriteAsync(run, observed, write, cancellationToken) is { } step)
                return step;
        }
        catch (ServerApiException rejection) when (rejection.IsRejection)
        {
            var wait = await rejections.FindReasonToWaitAsync(
                (ConnectorRun)run,
                connector.ConnectKey,
                rejection,
                cancellationToken
            );
            if (wait is null)
                throw;
            return wait;
        }

        observed = await ObserveAsync(run, cancellationToken);
        if (
            observed.Connectors[connector.ConnectKey].GetValueOrDefault(connector.ConnectorName) is not { } view
            || !ConnectorConfig.IsApplied(connector, view)
        )
            return ConnectorWriter.WaitUntilApplied(connector.ConnectKey);
        await Status.WriteAsync(
            run.Resource,
            live =>
                ConnectorStatus.FromView(
                    live,
                    view,
                    restarts: 0,
                    connector.Spec.AutoRestart is not null,
                    Status.Now,
                    record
                ) with
                {
                    OnlyObserved = null,
                },
            cancellationToken
        );
        return run.Complete(observed);
    }

    /// <summary>Stops and configures the connector or, if that is done, changes its offsets.</summary>
    private Task<StepResult> ChangeOffsetsAsync(
        ChangeRun run,
        Change change,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var connector = (KafkaConnector)run.Desired.Value;
        return offsets.AdvanceAsync(run, observed, PrepareAsync, cancellationToken);

        async Task<StepResult?> PrepareAsync()
        {
            var effects = change
                .Effects.OfType<ConnectorEffect>()
                .TakeWhile(effect => effect is not ConnectorEffect.ChangeConnectorOffsets)
                .ToList();
            if (effects.Count == 0)
                return null;

            // A connector must not be stopped for a write that the gate would deny.
            await gate.RequireConfirmationAsync(cancellationToken);
            await WriteAsync(run, effects, observed, cancellationToken);
            return ConnectorWriter.WaitUntilApplied(connector.ConnectKey);
        }
    }

    /// <summary>Sends the preserved values with the effects, and keeps them out of the message of a failure.</summary>
    private async Task WriteAsync(
        ChangeRun run,
        IEnumerable<Effect> effects,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var connector = (KafkaConnector)run.Desired.Value;
        var view = observed.Connectors[connector.ConnectKey].GetValueOrDefault(connector.ConnectorName);
        var completed = effects.Select(effect => PreservedConfig.Complete(effect, connector, view));
        try
        {
            await ConnectorWriter.WriteAsync(connects.For(connector.ConnectKey), run, completed, cancellationToken);
        }
        catch (ServerApiException failure) when (connector.Spec.PreservedConfig is { Count: > 0 })
        {
            // The cause is dropped, because logs would show its message.
            throw new ServerApiException(failure.IsRejection, PreservedConfig.Hide(failure.Message, connector, view))
            {
                Code = failure.Code,
                Reason = failure.Reason,
            };
        }
    }
}

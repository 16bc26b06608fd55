using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Deletions;
using GitOpsKafka.Worker.Migrations.Connectors;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Connectors;

/// <summary>
/// Applies the request in <c>spec.offsets</c> to a stopped connector. A later step resumes the connector, so a crash in
/// between only repeats a write that nothing has used yet. Thread-safe.
/// </summary>
internal sealed class OffsetChanger(
    IKubernetesApi kubernetes,
    IConnectApiProvider connects,
    OperationRecorder recorder,
    OperationRunner operations
)
{
    private static readonly JsonElement Null = JsonElement.Parse("null");

    /// <summary>Adds the Connect cluster and the latest record of the request, from which the planner decides.</summary>
    public async Task<ObservedState> ObserveAsync(
        KafkaConnector connector,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        if (connector.Spec.Offsets is not { } offsets)
            return observed;
        if (await kubernetes.GetAsync(ResourceKinds.ObjectOf(connector.ConnectKey), cancellationToken) is { } connect)
            observed = observed.With(connect);
        if (
            OffsetRequests.RequestOf(connector, offsets, observed) is { Server: not null } request
            && await recorder.ReadLatestAsync(request, cancellationToken) is { } record
            && KafkaOperation.Read(record) is not { Status.Phase: OperationPhase.Withdrawn }
        )
            return observed.With(record);

        // The request may have a result under another address of the Connect cluster.
        var @namespace = connector.ConnectKey.Namespace;
        var records = await kubernetes.ListAsync(ResourceType.KafkaOperations, @namespace, null, cancellationToken);
        return records.Items.Aggregate(observed, (known, other) => known.With(other));
    }

    /// <summary>Records the request that a new resource skips. Only its first generation shows that request.</summary>
    /// <returns>Null if the manifest may be applied.</returns>
    public async Task<StepResult?> SkipAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var connector = (KafkaConnector)run.Desired.Value;
        if (connector.Spec.Offsets is not { } offsets || !OffsetRequests.IsSkipped(offsets, run.Resource.Live))
            return null;

        // A cache may not show yet that the resource exists without the request.
        var live = await kubernetes.GetAsync(run.Resource.Key, cancellationToken);
        var observed = await ObserveAsync(connector, ObservedState.Unknown, cancellationToken);
        if (
            !OffsetRequests.IsSkipped(offsets, live)
            || OffsetRequests.RequestOf(connector, offsets, observed) is not { Server: not null } request
            || request.FindRecordObject(observed) is not null
            || OffsetRequests.FindRecord(connector, observed) is not null
        )
            return null;

        try
        {
            await recorder.OpenAsync(
                request with
                {
                    KnownResult = OffsetRequests.Skipped,
                },
                RequestOrigin.Of(run.Request.Cause),
                run.Request.ChangeId,
                cancellationToken
            );
            return null;
        }
        catch (KubernetesApiException outdated) when (outdated.IsConflict)
        {
            return new StepResult.Replan();
        }
    }

    /// <param name="prepare">Stops and configures the connector. It returns null if that is done.</param>
    public async Task<StepResult> AdvanceAsync(
        ChangeRun run,
        ObservedState observed,
        Func<Task<StepResult?>> prepare,
        CancellationToken cancellationToken
    )
    {
        var connector = (KafkaConnector)run.Desired.Value;
        var request = OffsetRequests.RequestOf(connector, connector.Spec.Offsets!, observed);
        if (request.Server is null)
            return new StepResult.Requeue("ClusterNotFound", $"{connector.ConnectKey} is missing or invalid");

        var view = observed.Connectors[connector.ConnectKey].GetValueOrDefault(connector.ConnectorName);
        request = request with { KnownResult = HandledRequestLoop.FindResult(request, run.Resource.Live) };
        var (step, _) = await operations.AdvanceAsync(run, request, TakeStepAsync, cancellationToken);
        return step ?? new StepResult.Replan();

        async Task<StepResult> TakeStepAsync(TrackedOperation operation)
        {
            var wasResumed = view?.TargetState is not (null or ConnectorState.Stopped);
            if (operation.Record.IsRunning && (wasResumed || operation.Record.IsCancelRequested))
            {
                var cause = wasResumed ? "the connector was resumed" : "it was canceled";
                await operation.FinishAsync(
                    OperationPhase.Unconfirmed,
                    $"{cause} before Connect confirmed it",
                    cancellationToken
                );
                return new StepResult.Replan();
            }

            // A record that Connect keeps rejecting stays running, and must not send offsets that were corrected since.
            if (request.DiffersFrom(operation.Record))
            {
                await operation.ReplaceAsync(cancellationToken);
                return new StepResult.Replan();
            }

            if (await prepare() is { } wait)
                return wait;

            await ApplyAsync(operation, cancellationToken);
            return new StepResult.Replan();
        }
    }

    private async Task ApplyAsync(TrackedOperation operation, CancellationToken cancellationToken)
    {
        var request = OffsetRequests.Instance.ParametersOf(operation.Record);
        List<ConnectorOffset>? offsets =
            request.Action == OffsetAction.Reset
                ? null
                :
                [
                    .. (request.Offsets ?? []).Select(entry => new ConnectorOffset(
                        ExactNumbers.Unwrap(entry.Partition.Json),
                        ExactNumbers.Unwrap(entry.Offset?.Json ?? Null)
                    )),
                ];
        var isFirst = operation.Record.IsWaiting;
        if (isFirst)
            await operations.StartAsync(operation, state: null, cancellationToken);

        try
        {
            await connects
                .For(operation.Record.Parent)
                .ChangeOffsetsAsync(operation.Record.Spec.Target, offsets, cancellationToken);
        }
        catch (Exception failure) when (isFirst && ChangesNothing(failure))
        {
            await operation.PostponeAsync(cancellationToken);
            throw;
        }

        await operation.FinishAsync(OperationPhase.Succeeded, message: null, cancellationToken);
    }

    private static bool ChangesNothing(Exception failure) =>
        failure is ServerApiException { IsRejection: true } or UnconfirmedUpdateException or DeletionDeniedException;
}

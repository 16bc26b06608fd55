using System.Text.Json;
using GitOpsKafka.Contracts;
using GitOpsKafka.Controllers.Deletions;
using GitOpsKafka.Controllers.Operations;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Connectors;

/// <summary>
/// Applies the request in <c>spec.offsets</c> to a stopped connector. A later step resumes the connector, so a crash in
/// between only repeats a write that nothing has used yet. Thread-safe.
/// </summary>
internal sealed class OffsetChanger(
    UncachedObserver observer,
    IConnectApiProvider connects,
    OperationTracker operations,
    StatusWriter status
)
{
    private static readonly JsonElement Null = JsonElement.Parse("null");

    /// <summary>Lets a new resource continue the request that a renamed or recreated one has left open.</summary>
    /// <returns>Whether the request is now pending.</returns>
    public async Task<bool> TryInheritAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var connector = (KafkaConnector)run.Desired.Value;
        if (connector.Spec.Offsets is not { } offsets || !OffsetRequests.IsSkipped(offsets, run.Resource.Live))
            return false;

        var connect = await observer.GetLiveAsync(connector.ConnectKey, cancellationToken);
        if (
            OffsetRequests.RequestOf(connector, connect) is not { } request
            || !await operations.IsOpenAsync(request, cancellationToken)
        )
            return false;

        var health = new Health.Progressing("Progressing", $"continuing the offset request {offsets.Id}");
        await status.WriteAsync(
            run.Resource,
            live => OffsetRequests.Reopen(ConnectorStatus.Of(live, health, status.Now), offsets.Id),
            cancellationToken
        );
        return true;
    }

    /// <param name="prepare">Stops and configures the connector. It returns null if that is done.</param>
    public async Task<StepResult> AdvanceAsync(
        ChangeRun run,
        ConnectorView? view,
        Func<Task<StepResult?>> prepare,
        CancellationToken cancellationToken
    )
    {
        // A cached resource may not list the request yet.
        var connector = (KafkaConnector)run.Desired.Value;
        run.Resource.Confirm(await observer.GetLiveAsync(connector.Key, cancellationToken));
        if (OffsetRequests.FindPending(connector, run.Resource.Live) is null)
            return new StepResult.Replan();

        var connect = await observer.GetLiveAsync(connector.ConnectKey, cancellationToken);
        if (OffsetRequests.RequestOf(connector, connect) is not { } request)
            return new StepResult.Requeue("ClusterNotFound", $"{connector.ConnectKey} is missing or invalid");

        var (step, finished) = await operations.AdvanceAsync(run, request, TakeStepAsync, cancellationToken);
        if (finished is null)
            return step!;

        var result = finished.Status.Phase;
        var failure = result == OperationPhase.Succeeded ? null : $"{result}: {finished.Status.Message}";
        if (request.Reuses(finished))
            failure = "its id was applied with other offsets";

        var health = new Health.Progressing("Progressing", $"the offset request has the result {result}");
        await status.WriteAsync(
            run.Resource,
            live =>
                OffsetRequests.Record(
                    ConnectorStatus.Of(live, health, status.Now),
                    request.Key.Request,
                    isApplied: failure is null,
                    failure
                ),
            cancellationToken
        );
        return new StepResult.Replan();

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

            if (await prepare() is { } wait)
                return wait;

            await ApplyAsync(connector, operation, cancellationToken);
            return new StepResult.Replan();
        }
    }

    private async Task ApplyAsync(
        KafkaConnector connector,
        TrackedOperation operation,
        CancellationToken cancellationToken
    )
    {
        var request = connector.Spec.Offsets!;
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
                .For(connector.ConnectKey)
                .ChangeOffsetsAsync(connector.ConnectorName, offsets, cancellationToken);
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

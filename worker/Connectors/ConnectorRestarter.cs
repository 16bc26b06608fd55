using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Migrations.Connectors;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Connectors;

/// <summary>
/// Keeps the record of a requested restart. A crash between the restart and its result repeats the restart, which
/// affects only what has failed again. Thread-safe.
/// </summary>
internal sealed class ConnectorRestarter(OperationRecorder recorder, OperationRunner operations)
{
    /// <summary>Adds the latest record of the request, from which the planner decides.</summary>
    public async Task<ObservedState> ObserveAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    ) =>
        ConnectorRestarts.RequestOf(run.Desired, run.Resource.Live) is { } request
        && await recorder.ReadLatestAsync(request, cancellationToken) is { } record
            ? observed.With(record)
            : observed;

    /// <param name="write">Applies the planned effects, which include a restart that is due.</param>
    /// <returns>Null if the effects were applied.</returns>
    public async Task<StepResult?> WriteAsync(
        ChangeRun run,
        ObservedState observed,
        Func<Task> write,
        CancellationToken cancellationToken
    )
    {
        if (ConnectorRestarts.FindDue(run.Desired, observed) is not { } request)
        {
            await write();
            return null;
        }

        var isWritten = false;
        request = request with { KnownResult = HandledRequestLoop.FindResult(request, run.Resource.Live) };
        var (step, _) = await operations.AdvanceAsync(run, request, TakeStepAsync, cancellationToken);
        return step ?? (isWritten ? null : new StepResult.Replan());

        async Task<StepResult> TakeStepAsync(TrackedOperation operation)
        {
            if (operation.Record.IsWaiting)
                await operation.MarkRunningAsync(state: null, cancellationToken);
            await write();
            isWritten = true;
            await operation.FinishAsync(OperationPhase.Succeeded, message: null, cancellationToken);
            return new StepResult.Replan();
        }
    }
}

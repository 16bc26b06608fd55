namespace GitOpsKafka.Worker.Deletions;

/// <summary>
/// Runs the part of a deletion that is the same for every kind, and then the kind's own step. Thread-safe.
/// </summary>
internal sealed class DeletionSteps(DeletionCheck check, DependentRemovals dependents, DeletionMarker marker)
{
    public async Task<StepResult> TakeAsync(
        IKindController controller,
        DeleteRun run,
        CancellationToken cancellationToken
    )
    {
        var result = await check.CheckAsync(run, cancellationToken);
        if (result is Outcome.Failed { Reason: DeletionCheck.Unconfirmed } failed)
        {
            // The reconciler recognizes another failure with the same reason only by a new transition time.
            if (FailedAttempt.Of(run.Live) is { IsRetryPending: true, Reason: DeletionCheck.Unconfirmed })
            {
                var attempt = new Health.Retrying(failed.Reason, failed.Message);
                await controller.ReportAsync(run, attempt, cancellationToken);
            }

            // The reconciler learns from the status that it must request the deletion again.
            var health = new Health.Retrying(failed.Reason, failed.Message) { IsRetryPending = true };
            await controller.ReportAsync(run, health, cancellationToken);
        }

        return result
            ?? await dependents.CheckAsync(run, cancellationToken)
            ?? await marker.MarkAsync(run, cancellationToken)
            ?? await controller.DeleteAsync(run, cancellationToken);
    }
}

namespace GitOpsKafka.Worker.Runner.Applying;

/// <summary>
/// Applies a resource that needs no further work, and whose status belongs to another component. It reports a rejection
/// by the API server as an <see cref="ApplyRejection"/>. Thread-safe.
/// </summary>
internal sealed class ReportingApplier(ResourceApplier resources, StatusWriter status, ILogger<ReportingApplier> logger)
{
    public async Task<StepResult> ApplyAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        try
        {
            if (await resources.ApplyAsync(run, cancellationToken) is { } obsolete)
                return obsolete;
        }
        catch (Exception rejection)
            when (rejection is AdmissionDeniedException or KubernetesApiException { IsRejection: true })
        {
            await ReportAsync(run, rejection.Message, cancellationToken);
            throw;
        }

        await ReportAsync(run, error: null, cancellationToken);
        return run.Complete(run.Resource.ToObservedState());
    }

    /// <param name="error">Null to remove the condition.</param>
    private async Task ReportAsync(ChangeRun run, string? error, CancellationToken cancellationToken)
    {
        if (run.Resource.Live is not { } live)
            return;
        var next = error is null ? null : ApplyRejection.Of(live, error, status.Now);
        var reported = Conditions.Of(live).Find(condition => condition.Type == ApplyRejection.ConditionType);
        if (next == reported)
            return;
        try
        {
            await status.WriteRejectionAsync(live, next, cancellationToken);
        }
        catch (KubernetesApiException rejection) when (rejection.IsRejection)
        {
            // The outcome of the change must describe the manifest, and not the status.
            logger.StatusUpdateFailed(rejection, $"{live}");
        }
    }
}

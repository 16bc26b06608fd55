namespace GitOpsKafka.Worker.Runner.Applying;

/// <summary>
/// Applies the Kubernetes resource of a change, without querying other servers. Afterward, the API server has confirmed
/// <see cref="Run.Resource"/>. Thread-safe.
/// </summary>
internal sealed class ResourceApplier(IKubernetesApi kubernetes, ObjectWriter writer, AcceptanceGuard acceptance)
{
    /// <inheritdoc cref="AcceptanceGuard.AcceptIfApplied"/>
    public void AcceptIfApplied(ChangeRun run) => acceptance.AcceptIfApplied(run);

    /// <summary>Returns whether the last known state of the resource needs a write.</summary>
    public static bool MustApply(ChangeRun run) =>
        run.Resource.ToObservedState() is var observed
        && FindSuperseded(run, observed) is null
        && PlanWrite(run, observed) is not null;

    /// <summary>Blocks the manifest as the reconciler would have with this observation of the servers.</summary>
    /// <returns>The result of the step; null if the resource may be applied.</returns>
    public async Task<StepResult?> CheckAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        if (Planner.PlanOne(run.Desired, run.Request.Cause.ActiveCommit, observed)?.Blocked is not { } blocked)
            return null;
        if (!run.Resource.IsAssumed)
            return new Outcome.Failed(blocked, isRetried: blocked.Code == TerminatingResources.Code);
        run.Resource.Confirm(await kubernetes.GetAsync(run.Resource.Key, cancellationToken));
        return new StepResult.Replan();
    }

    /// <returns>The result if the request no longer represents the desired state; otherwise null.</returns>
    public async Task<StepResult?> ApplyAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        if (run.Resource.IsAssumed && await TryApplyAssumedAsync(run, cancellationToken))
            return null;
        run.Resource.Confirm(await kubernetes.GetAsync(run.Resource.Key, cancellationToken));
        var observed = run.Resource.ToObservedState();
        if (FindSuperseded(run, observed) is { } superseded)
            return superseded;
        if (PlanWrite(run, observed) is { } effect)
            await WriteAsync(run, effect, cancellationToken);
        return null;
    }

    /// <summary>
    /// Applies the resource without reading it. The assumed state is the precondition of the write, so the write
    /// succeeds only if a read would have returned that state. An outdated cache therefore cannot overwrite a newer
    /// change or recreate a deleted resource. Any other conclusion from the assumed state is discarded.
    /// </summary>
    /// <returns>False if nothing was written, so that the resource must be read.</returns>
    private async Task<bool> TryApplyAssumedAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var observed = run.Resource.ToObservedState();
        if (FindSuperseded(run, observed) is not null || PlanWrite(run, observed) is not { } effect)
            return false;
        try
        {
            var conditional = effect with { Desired = Preconditions.Require(effect.Desired, run.Resource.Live) };
            await WriteAsync(run, conditional, cancellationToken);
            return true;
        }
        catch (KubernetesApiException outdated) when (outdated.IsConflict)
        {
            return false;
        }
        catch (AdmissionDeniedException)
        {
            // The next attempt must not start from the same assumption.
            run.Resource.Confirm(await kubernetes.GetAsync(run.Resource.Key, cancellationToken));
            throw;
        }
    }

    private async Task WriteAsync(ChangeRun run, Effect.ApplyObject effect, CancellationToken cancellationToken)
    {
        run.Resource.Confirm(await writer.ApplyAsync(effect, cancellationToken));
        run.Record(effect);
    }

    private static Outcome.Superseded? FindSuperseded(ChangeRun run, ObservedState observed) =>
        UnmanagedResources.IsSuperseded(run.Desired, observed) || IsCreationOfBlocked(run, observed)
            ? new Outcome.Superseded(0)
            : run.Resource.FindNewerCommit(run.Request);

    /// <summary>
    /// Such a request comes from a cache that lacks the resource, so it was not checked as an update. A resource outside
    /// Git exists before its creation is requested, and may still report the block that an approval has ended.
    /// </summary>
    private static bool IsCreationOfBlocked(ChangeRun run, ObservedState observed) =>
        run.Request.Operation == ChangeOperation.Create
        && !run.Desired.IsUnmanaged
        && run.Resource.Live is { } live
        && ReportedBlock.Of(live)?.Since < run.Request.PublishedAt
        && PlanWrite(run, observed) is not null;

    private static Effect.ApplyObject? PlanWrite(ChangeRun run, ObservedState observed) =>
        ResourceWrite.Plan(run.Desired, run.Request.Cause.ActiveCommit, observed);
}

namespace GitOpsKafka.Worker.Runner;

/// <summary>
/// The base of the controllers whose resources need the servers of a parent, as a topic needs Kafka. It applies the
/// Kubernetes resource unless those servers block it, so that the resource has a status while they are unreachable.
/// </summary>
internal abstract class DependentController(ResourceApplier resources, CachedReader cache) : IKindController
{
    public abstract string Kind { get; }

    public virtual bool StartsFromCache => true;

    public virtual bool DerivesStatusFromPods => false;

    protected ResourceApplier Resources => resources;

    protected CachedReader Cache => cache;

    public virtual ChangeRun CreateRun(RunContext context, DesiredResource desired) => new(context, desired);

    public abstract ResourceKey? ParentOf(DesiredResource desired);

    public virtual async Task<StepResult> ApplyAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        await ProbeAwaitedServersAsync(run, cancellationToken);
        if (await CheckAsync(run, cancellationToken) is { } denied)
            return denied;

        var earlier = MayBeBlockedByServer(run.Desired) ? await TryObserveFirstAsync(run, cancellationToken) : null;
        if (earlier is not null && await resources.CheckAsync(run, earlier, cancellationToken) is { } blocked)
        {
            if (FindUnfinished(run, blocked) is { } unfinished)
                await ReportAsync(run, unfinished, cancellationToken);
            return blocked;
        }

        return await ApplyAndReconcileAsync(run, () => ObserveAsync(run, cancellationToken), cancellationToken);
    }

    public abstract Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken);

    public abstract Task ReportAsync(Run run, Health health, CancellationToken cancellationToken);

    /// <summary>
    /// Returns the status that <see cref="MissingParentLoop"/> writes, or null to write nothing. See
    /// <see cref="MissingParent.HealthOf"/>.
    /// </summary>
    public abstract object? StatusWithoutParent(KubeObject live, ObservedState observed, DateTimeOffset now);

    /// <summary>Checks a change before its resource is applied, so that a denied change does not count as drift.</summary>
    /// <returns>The result of the step; null if the change may proceed.</returns>
    protected virtual Task<StepResult?> CheckAsync(ChangeRun run, CancellationToken cancellationToken) =>
        Task.FromResult<StepResult?>(null);

    /// <summary>Returns the resource together with what the servers of its parent report. It writes nothing.</summary>
    protected abstract Task<ObservedState> ObserveAsync(ChangeRun run, CancellationToken cancellationToken);

    /// <summary>Returns whether the state of the servers can block a change. By default, only external ones can.</summary>
    protected virtual bool MayBeBlockedByServer(DesiredResource desired) =>
        Dependencies.IsAppliedInParent(Kind) && ServerPolicy.ForKindOf(ParentOf(desired)).HasOtherOwners;

    /// <summary>Applies the remaining effects and updates the status.</summary>
    protected abstract Task<StepResult> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// A change that waits for an unreachable server sends no request to the API server while the cache shows that its
    /// resource is unchanged. The cache decides nothing: the resource is read again before any write.
    /// </summary>
    /// <exception cref="ServerApiException">The server is still unreachable.</exception>
    protected async Task ProbeAwaitedServersAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        if (run.IsAwaitingServers && run.Resource.Live is { } live && cache.Contains(live))
            await run.Dependency.ProbeAsync(() => ObserveAsync(run, cancellationToken));
        run.IsAwaitingServers = false;
    }

    /// <summary>Applies the resource, observes the servers and then calls <see cref="ReconcileAsync"/>.</summary>
    protected async Task<StepResult> ApplyAndReconcileAsync(
        ChangeRun run,
        Func<Task<ObservedState>> observe,
        CancellationToken cancellationToken
    )
    {
        if (await resources.ApplyAsync(run, cancellationToken) is { } obsolete)
            return obsolete;
        resources.AcceptIfApplied(run);
        run.IsAwaitingServers = true;
        return await run.Dependency.CallAsync(async () =>
        {
            var observed = await observe();
            run.IsAwaitingServers = false;
            return run.FindsOnlyDrift(observed)
                ? run.Complete(observed)
                : await ReconcileAsync(run, observed, cancellationToken);
        });
    }

    /// <summary>A blocked change may have superseded an unfinished one, whose step would stay in the status.</summary>
    /// <returns>The health that replaces that step; null if there is none.</returns>
    protected static Health? FindUnfinished(ChangeRun run, StepResult blocked) =>
        blocked is Outcome.Failed { IsRetried: false } failure
        && run.Resource.Live?.FindTrueCondition("Reconciling") is not null
            ? new Health.Stalled(failure.Reason, failure.Message)
            : null;

    /// <summary>Observes the servers before a manifest is applied, because the reconciler may not have done so.</summary>
    /// <returns>Null if they cannot block the manifest, or if they are unavailable.</returns>
    protected async Task<ObservedState?> TryObserveFirstAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        if (
            run.Desired.IsUnmanaged
            || !ResourceApplier.MustApply(run)
            || !cache.TryGet(ResourceKinds.ObjectOf(ParentOf(run.Desired)!), out var parent)
            || parent is null
            || !(ExternalReasons.IsUsable(parent) || IsBeingEdited(parent) || parent.Status.Number("readyBrokers") > 0)
        )
            return null;
        try
        {
            return await run.Dependency.ProbeAsync(() => ObserveAsync(run, cancellationToken));
        }
        catch (ServerApiException failure) when (!AwaitsConnectionCheck(failure))
        {
            // The observation after the write fails too, and the status of the resource then reports the cause.
            return null;
        }

        // The connection check after an edit of an external server takes only seconds, so the change waits for it.
        bool AwaitsConnectionCheck(ServerApiException failure) =>
            failure.Reason == ExternalReasons.WaitingForCluster && !parent.IsTerminating;

        static bool IsBeingEdited(KubeObject server) =>
            ServerPolicy.IsExternal(ResourceKinds.ResourceOf(server.Key))
            && server.Generation > 1
            && server.IsCondition("Ready", "Unknown");
    }
}

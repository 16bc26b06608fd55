using GitOpsKafka.Contracts;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Servers;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// The base of the controllers whose resources need the servers of a parent, as a topic needs Kafka. It applies the
/// Kubernetes resource unless those servers block it, so that the resource has a status while they are unreachable.
/// </summary>
internal abstract class DependentController(ResourceApplier resources, CachedReader cache) : IKindController
{
    public abstract string Kind { get; }

    public virtual bool StartsFromCache => true;

    public virtual bool DerivesStatusFromPods => false;

    protected CachedReader Cache => cache;

    public virtual ChangeRun CreateRun(RunContext context, DesiredResource desired) => new(context, desired);

    public abstract ResourceKey? ParentOf(DesiredResource desired);

    public async Task<StepResult> ApplyAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        // A change that waits for an unreachable server sends no request to the API server while the cache shows that
        // its resource is unchanged. The cache decides nothing: the resource is read again before any write.
        if (run.IsAwaitingServers && run.Resource.Live is { } live && cache.Contains(live))
            await run.Dependency.ProbeAsync(() => ObserveAsync(run, cancellationToken));

        run.IsAwaitingServers = false;
        if (await CheckAsync(run, cancellationToken) is { } denied)
            return denied;
        var earlier = await TryObserveFirstAsync(run, cancellationToken);
        if (earlier is not null && await resources.CheckAsync(run, earlier, cancellationToken) is { } blocked)
        {
            // This change has superseded an unfinished one, whose step would otherwise stay in the status.
            if (
                blocked is StepResult.Failed { IsRetried: false } failure
                && run.Resource.Live?.FindTrueCondition("Reconciling") is not null
            )
                await SettleAsync(run, earlier, new Health.Stalled(failure.Reason, failure.Message), cancellationToken);
            return blocked;
        }

        if (await resources.ApplyAsync(run, cancellationToken) is { } obsolete)
            return obsolete;
        resources.AcceptIfApplied(run);
        run.IsAwaitingServers = true;
        return await run.Dependency.CallAsync(async () =>
        {
            var observed = earlier is null
                ? await ObserveAsync(run, cancellationToken)
                : await ObserveAgainAsync(run, earlier, cancellationToken);
            run.IsAwaitingServers = false;
            if (run.FindsOnlyDrift(observed))
                return run.Complete(observed);
            return await CheckObservedAsync(run, observed, cancellationToken)
                ?? await ReconcileAsync(run, observed, cancellationToken);
        });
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

    /// <summary>Checks a change against what the servers of its parent report.</summary>
    /// <inheritdoc cref="CheckAsync" path="/returns"/>
    protected virtual Task<StepResult?> CheckObservedAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    ) => Task.FromResult<StepResult?>(null);

    /// <summary>Returns the resource together with what the servers of its parent report. It writes nothing.</summary>
    protected abstract Task<ObservedState> ObserveAsync(ChangeRun run, CancellationToken cancellationToken);

    /// <summary>Repeats an observation that has directly preceded the write of the resource.</summary>
    protected virtual Task<ObservedState> ObserveAgainAsync(
        ChangeRun run,
        ObservedState earlier,
        CancellationToken cancellationToken
    ) => ObserveAsync(run, cancellationToken);

    /// <summary>Reports the end of an unfinished change that a blocked one has superseded.</summary>
    /// <param name="unfinished">The health unless the server is known to have the last accepted manifest.</param>
    protected virtual Task SettleAsync(
        ChangeRun run,
        ObservedState observed,
        Health unfinished,
        CancellationToken cancellationToken
    ) => ReportAsync(run, unfinished, cancellationToken);

    /// <summary>Returns whether the state of the servers can block a change. By default, only external ones can.</summary>
    protected virtual bool MayBeBlockedByServer(DesiredResource desired) =>
        Dependencies.IsAppliedInParent(Kind) && ServerPolicy.ForKindOf(ParentOf(desired)).HasOtherOwners;

    /// <summary>Applies the remaining effects and updates the status.</summary>
    protected abstract Task<StepResult> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    );

    /// <summary>Observes the servers before a manifest is applied, because the reconciler may not have done so.</summary>
    /// <returns>Null if they cannot block the manifest, or if they are unavailable.</returns>
    private async Task<ObservedState?> TryObserveFirstAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        if (
            run.Desired.IsUnmanaged
            || !MayBeBlockedByServer(run.Desired)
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

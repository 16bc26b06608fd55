using System.Net;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Policies;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Worker.Runner.Guards;

/// <summary>
/// Checks each manifest that no worker has accepted for its live resource, and records the result. A request does not
/// prove that it is valid, because the planner reads annotations that only the webhook protects. Thread-safe.
/// </summary>
internal sealed class AcceptanceGuard(
    Acceptances acceptances,
    WatchCaches caches,
    IKubernetesApi kubernetes,
    StatusWriter status,
    TimeProvider time,
    ILogger<AcceptanceGuard> logger
)
{
    /// <summary>The status of a source belongs to the reconciler, which tracks it without a worker.</summary>
    public static bool AppliesTo(KindDefinition kind) => kind.Category != KindCategory.Source;

    /// <returns>The result of the step; null if the change may proceed.</returns>
    public async Task<StepResult?> CheckAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        if (run.CheckedWith is not null || !AppliesTo(ResourceKinds.Get(run.Desired.Key.Kind)))
            return null;

        var related = await ReadRelatedAsync(run, cancellationToken);
        if (FindBlock(run, related) is not null)
        {
            run.WasDenied = true;
            run.Resource.Confirm(await kubernetes.GetAsync(run.Resource.Key, cancellationToken));
            if (UnmanagedResources.IsSuperseded(run.Desired, run.Resource.ToObservedState()))
                return new Outcome.Superseded(0);
            if (FindBlock(run, related) is { } block)
                return new StepResult.Requeue(block.Code, block.Explanation);
        }

        run.CheckedWith = AcceptanceChecks.ParentOnly(run.Desired, related);
        return null;
    }

    /// <summary>
    /// Stores the acceptance of a manifest that keeps a violation. Its write replaces the version that excuses the
    /// violation, so the check could not be repeated after a crash.
    /// </summary>
    public async Task PrepareWriteAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        if (run is not { CheckedWith: { } parent, Resource.Live: { } live } || acceptances.Of(live).Covers(run.Desired))
            return;
        if (!run.KeepsViolation && !AcceptanceChecks.HasViolations(run.Desired, parent, time.GetUtcNow()))
            return;
        acceptances.Set(live, acceptances.Of(live).Before(run.Desired));
        await StoreAsync(run, cancellationToken);
    }

    /// <summary>Records a checked manifest that needs no write, as in a resource that a tool has restored.</summary>
    public void AcceptIfApplied(ChangeRun run)
    {
        if (
            run is { IsAccepted: false, Resource.Live: { } live }
            && !PolicyChecks.IsNewManifest(run.Desired, live)
            && ResourceWrite.IsApplied(run.Desired, run.Request.Cause.ActiveCommit, run.Resource.ToObservedState())
        )
            Accept(run, live);
    }

    /// <param name="live">The resource after the manifest was applied.</param>
    public void Accept(ChangeRun run, KubeObject live)
    {
        if (run.CheckedWith is not { } parent)
            return;
        var next = acceptances.Of(live).After(run.Desired, live);
        var isTainted =
            run is { Desired.IsUnmanaged: false, Resource.Live: not null }
            && AcceptanceChecks.HasAddedViolations(run.Desired, live, parent, time.GetUtcNow());
        acceptances.Set(live, isTainted ? next with { Spec = "" } : next);
        run.IsAccepted = true;
    }

    /// <summary>Writes the record if no status has included it. A first status always includes it.</summary>
    public async Task StoreAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        if (run.Resource.Live is { } known && IsUnstored(known))
            await WriteIfAsync(known, live => live.ObservedGeneration > 0 && IsUnstored(live), cancellationToken);

        bool IsUnstored(KubeObject live) => acceptances.Of(live) != Acceptance.Of(live);
    }

    /// <summary>Writes the <see cref="AppliedManifest"/>. It sends no request if a status has included it.</summary>
    public async Task StoreAppliedAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var tracked = run.Resource.Live;
        if ((run.WrittenResource ?? tracked) is not { } known || run.RecordFor(known) is not { } record)
            return;
        if (record == run.StoredRecord || (tracked is not null && record == AppliedManifest.StoredIn(tracked)))
            return;
        using var scope = WriteScope.BeginChange(run);
        await WriteIfAsync(known, IsUnstored, cancellationToken);
        run.StoredRecord = record;

        bool IsUnstored(KubeObject live) => run.RecordFor(live) is { } next && next != AppliedManifest.StoredIn(live);
    }

    private async Task WriteIfAsync(
        KubeObject known,
        Predicate<KubeObject> isNeeded,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (await kubernetes.GetAsync(known.Key, cancellationToken) is { } live && isNeeded(live))
                await status.WriteAcceptanceAsync(live, cancellationToken);
        }
        catch (KubernetesApiException failure) when (failure.IsRejection || failure.Status == HttpStatusCode.NotFound)
        {
            // The outcome of the change must describe the manifest, and not the status.
            logger.StatusUpdateFailed(failure, $"{known}");
        }
    }

    private BlockReason? FindBlock(ChangeRun run, IRelatedResources related)
    {
        var live = run.Resource.Live;
        var acceptance = live is null ? Acceptance.None : acceptances.Of(live);
        return (live is null && !run.WasDenied) || acceptance.Covers(run.Desired)
            ? null
            : AcceptanceChecks.Check(run.Desired, live, acceptance, related, time.GetUtcNow());
    }

    private async Task<IRelatedResources> ReadRelatedAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        if (caches.IsSynced)
            return new LiveRelatedResources(new ObservedState(caches.Observe()));
        return
            run.Resource.Live is not null
            && ResourceKinds.ParentOf(run.Desired.Manifest) is { } key
            && await kubernetes.GetAsync(ResourceKinds.ObjectOf(key), cancellationToken) is { } live
            && ResourceJson.TryRead(ResourceKinds.Get(key.Kind), live.Json, out _) is { } parent
            ? new RelatedResourceSet([parent], isComplete: false)
            : NoRelatedResources.Instance;
    }
}

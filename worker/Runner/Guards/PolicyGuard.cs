using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Worker.Runner.Guards;

/// <summary>
/// Checks the policies before the worker applies a new manifest, because a request may be older than a policy. The
/// policies come from the caches: a change that passes just before a stricter policy is one that already exists.
/// Thread-safe.
/// </summary>
internal sealed class PolicyGuard(WatchCaches caches, TenantGuard tenants, TimeProvider time)
{
    /// <summary>Checks a change before each step. It waits, because the same commit may relax the policy.</summary>
    /// <returns>The result of the step; null if the change may proceed.</returns>
    public async Task<StepResult?> CheckAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        // Drift is reverted to a manifest that was applied before, even if its resource was lost.
        if (
            run.Request.Operation == ChangeOperation.Restore
            || ResourceKinds.Get(run.Desired.Key.Kind) is not { Category: KindCategory.ServerObject, Parent: not null }
        )
            return null;

        // A change whose parent has no policies does not depend on the caches.
        var parent = ResourceKinds.ParentOf(run.Desired.Manifest)!;
        var observed = caches.IsSynced ? new ObservedState(caches.Observe()) : null;
        if (observed?.Find(ResourceKinds.ObjectOf(parent)) is null)
        {
            var uncached = await tenants.ReadClusterAsync(parent, cancellationToken);
            return uncached is null || AppliedPolicy.PoliciesOf(uncached).Count == 0
                ? null
                : new StepResult.Requeue("Progressing", $"waiting to observe the policies of {parent}");
        }

        var live = run.Resource.Live ?? observed.Find(run.Resource.Key);
        return
            PolicyChecks.CheckWrite(run.Desired, live, observed, new LiveRelatedResources(observed), time.GetUtcNow())
                is { } block
            ? new StepResult.Requeue(block.Code, block.Explanation)
            : null;
    }

    /// <summary>Checks that the server already has each violation that counts as existing.</summary>
    /// <returns>The result of the step; null if the change may proceed.</returns>
    public async Task<StepResult?> CheckAgainstServerAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        if (run.Resource.Live is not { } live || !PolicyChecks.NeedsConfirmation(run.Desired, live))
            return null;

        var related = await ReadRelatedAsync(run, cancellationToken);
        return PolicyChecks.CheckAgainstServer(run.Desired, live, observed, related, time.GetUtcNow()) is { } block
            ? new StepResult.Requeue(block.Code, block.Explanation)
            : null;
    }

    /// <summary>A cache that lacks the parent does not show that the parent has no policies.</summary>
    private async Task<IRelatedResources> ReadRelatedAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var parent = ResourceKinds.ParentOf(run.Desired.Manifest)!;
        var cached = caches.IsSynced ? new LiveRelatedResources(new ObservedState(caches.Observe())) : null;
        if (cached?.Find(parent) is not null)
            return cached;

        var uncached = await tenants.ReadClusterAsync(parent, cancellationToken);
        return new RelatedResourceSet(uncached is null ? [] : [uncached], isComplete: false);
    }
}

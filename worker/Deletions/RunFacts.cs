using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Gating;

namespace GitOpsKafka.Worker.Deletions;

/// <summary>Collects the facts that updates, deletions and restarts have in common. It sends no request.</summary>
internal static class RunFacts
{
    public static GateFacts Of(Run run, KubeObject? live, WatchCaches caches) =>
        new GateFacts { IsSuperseded = run.IsSuperseded }.With(FindSuspension(run, live, caches));

    public static Pause? FindSuspension(Run run, KubeObject? live, WatchCaches caches)
    {
        var isUnmanaged = run is ChangeRun change
            ? change.Desired.IsUnmanaged
            : live is null || UnmanagedResources.IsUnmanaged(live);
        // Only a worker that has just started has no caches, and the reconciler requests nothing while suspended.
        var source = isUnmanaged || !caches.IsSynced ? null : run.Request.Cause.ActiveCommit.Source;
        var cached = source is null ? ObservedState.Unknown : new ObservedState(caches.Observe());
        return Suspension.FindForRequest(live, source, cached);
    }
}

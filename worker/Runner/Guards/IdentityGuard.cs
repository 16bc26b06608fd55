using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Worker.Runner.Guards;

/// <summary>
/// Keeps the worker from overwriting or deleting a topic, user, subject or connector that another live resource
/// declares. The planner checks the same, but a request can be older than that resource, and kubectl sends none.
/// Thread-safe.
/// </summary>
internal sealed class IdentityGuard(WatchCaches caches, IKubernetesApi kubernetes, ResourceApplier resources)
{
    private readonly CoalescedReads<WatchScope, ObjectList> _lists = new();

    /// <summary>Checks a change before each step. It waits, because the other resource may be about to yield.</summary>
    /// <returns>The result of the step; null if the change may proceed.</returns>
    public async Task<StepResult?> CheckAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var resource = run.Desired.Value;
        if (!Declarations.IsServerObject(resource))
            return null;

        // A write does not wait for the caches. The webhook and the planner check it too.
        if (
            CachesOf(ResourceKinds.Of(resource)).Any(cache => !cache.IsSynced)
            || Duplicates.Check(resource, await ObserveAsync(resource, cancellationToken)) is not { } block
        )
            return null;

        // Only the resource is applied, so that it has a status.
        return await resources.ApplyAsync(run, cancellationToken)
            ?? new StepResult.Requeue(block.Code, block.Explanation);
    }

    /// <summary>Returns whether another resource declares the object of a resource that is being deleted.</summary>
    public async Task<bool> HasSuccessorAsync(KubeObject live, CancellationToken cancellationToken) =>
        Declarations.ReadServerObject(live) is { } resource
        && Declarations.HasSuccessor(resource, await ObserveAsync(resource, cancellationToken));

    /// <inheritdoc cref="Declarations.MayOutliveSuccessors"/>
    public async Task<bool> MayOutliveSuccessorsAsync(KubeObject live, CancellationToken cancellationToken) =>
        Declarations.ReadServerObject(live) is { } resource
        && Declarations.MayOutliveSuccessors(resource, await ObserveAsync(resource, cancellationToken));

    /// <summary>
    /// Returns whether another resource declares an object that a resource manages under a further name.
    /// </summary>
    public async Task<bool> HasOtherOwnerAsync(KubeObject live, string name, CancellationToken cancellationToken)
    {
        var kind = ResourceKinds.Get(live.Key.Type.Kind);
        if (
            ResourceJson.TryRead(kind, live.Json, out _) is not { } resource
            || !Declarations.IsFurtherName(resource, name)
        )
            return false;
        var alike = ResourceKinds.All.Where(other => other.Deletion.Destroys == kind.Deletion.Destroys);
        var observed = await ObserveAsync(alike.SelectMany(CachesOf).Distinct(), cancellationToken);
        return Declarations.HasOtherOwner(resource, name, observed);
    }

    /// <summary>Returns whether the finalizer of a terminating resource must leave its server unchanged.</summary>
    public async Task<bool> IsHandedOverAsync(KubeObject live, CancellationToken cancellationToken) =>
        Declarations.ReadServerObject(live)?.IsYielding() == true || await HasSuccessorAsync(live, cancellationToken);

    /// <summary>
    /// Returns the live resources that have the kind of a resource or of its parent. A cache that is not current must
    /// not look empty, so its type is listed instead.
    /// </summary>
    public Task<ObservedState> ObserveAsync(Resource resource, CancellationToken cancellationToken) =>
        ObserveAsync(CachesOf(ResourceKinds.Of(resource)), cancellationToken);

    private async Task<ObservedState> ObserveAsync(
        IEnumerable<WatchCache> selected,
        CancellationToken cancellationToken
    )
    {
        var objects = ObservedState.Unknown.Objects;
        foreach (var cache in selected)
            objects = objects.Add(
                cache.Scope.Type,
                cache.IsStale ? await ListAsync(cache.Scope, cancellationToken) : cache.Snapshot
            );
        return new ObservedState(objects);
    }

    private IEnumerable<WatchCache> CachesOf(KindDefinition kind) =>
        kind.Parent!.Kinds.Prepend(kind.Name).Select(name => caches.Of(ResourceKinds.Get(name).Type));

    private async Task<ImmutableDictionary<ObjectKey, KubeObject>> ListAsync(
        WatchScope scope,
        CancellationToken cancellationToken
    )
    {
        var items = new List<KubeObject>();
        foreach (var part in scope.SplitByNamespace())
        {
            var list = await _lists.ReadAsync(
                part,
                () => kubernetes.ListAsync(part.Type, part.Namespace, null, cancellationToken),
                cancellationToken
            );
            items.AddRange(list.Items);
        }

        return items.ToImmutableDictionary(live => live.Key);
    }
}

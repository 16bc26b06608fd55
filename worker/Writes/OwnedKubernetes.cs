namespace GitOpsKafka.Worker.Writes;

/// <summary>
/// Passes every write of the worker through the <see cref="OwnershipCheck"/>. It implements the port directly, so that
/// a new method does not compile until it is handled here. Thread-safe. See decision 0078.
/// </summary>
internal sealed class OwnedKubernetes(IKubernetesApi inner, NameConflicts conflicts) : IKubernetesApi
{
    private const int MaxAttempts = 3;

    private OwnershipCheck Check => new(this, conflicts);

    public Task<ObjectList> ListAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        CancellationToken cancellationToken
    ) => inner.ListAsync(type, @namespace, labelSelector, cancellationToken);

    public IAsyncEnumerable<WatchEvent> WatchAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        string resourceVersion,
        CancellationToken cancellationToken
    ) => inner.WatchAsync(type, @namespace, labelSelector, resourceVersion, cancellationToken);

    public async Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken)
    {
        var live = await inner.GetAsync(key, cancellationToken);
        conflicts.RemoveIfResolved(key, live);
        return live;
    }

    public Task<KubeObject> ApplyAsync(KubeObject desired, ApplyOptions options, CancellationToken cancellationToken) =>
        OwnershipCheck.Covers(desired.Key, desired) && desired.ResourceVersion != Preconditions.CreateOnlyVersion
            ? CheckAndApplyAsync(desired, options, cancellationToken)
            : inner.ApplyAsync(desired, options, cancellationToken);

    public async Task<KubeObject> ApplyStatusAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        await RequireAsync(desired.Key, cancellationToken);
        return await inner.ApplyStatusAsync(desired, options, cancellationToken);
    }

    public async Task<bool> DeleteAsync(ObjectKey key, string? uid, CancellationToken cancellationToken)
    {
        if (!OwnershipCheck.Covers(key, desired: null))
            return await inner.DeleteAsync(key, uid, cancellationToken);
        return await Check.RequireAsync(key, desired: null, cancellationToken) is { } live
            && await inner.DeleteAsync(key, uid ?? live.Uid, cancellationToken);
    }

    public async Task<bool> DeleteAndOrphanAsync(ObjectKey key, string uid, CancellationToken cancellationToken)
    {
        await RequireAsync(key, cancellationToken);
        return await inner.DeleteAndOrphanAsync(key, uid, cancellationToken);
    }

    public async Task<bool> RemoveFinalizerAsync(KubeObject live, string finalizer, CancellationToken cancellationToken)
    {
        await RequireAsync(live.Key, cancellationToken);
        return await inner.RemoveFinalizerAsync(live, finalizer, cancellationToken);
    }

    public async Task<bool> SetMetadataAsync(
        KubeObject live,
        string field,
        JsonArray items,
        CancellationToken cancellationToken
    )
    {
        await RequireAsync(live.Key, cancellationToken);
        return await inner.SetMetadataAsync(live, field, items, cancellationToken);
    }

    /// <summary>The API server itself rejects the request if the name is taken.</summary>
    public Task CreateAsync(KubeObject desired, CancellationToken cancellationToken) =>
        inner.CreateAsync(desired, cancellationToken);

    private Task RequireAsync(ObjectKey key, CancellationToken cancellationToken) =>
        OwnershipCheck.Covers(key, desired: null)
            ? Check.RequireAsync(key, desired: null, cancellationToken)
            : Task.CompletedTask;

    private async Task<KubeObject> CheckAndApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            var live = await Check.RequireAsync(desired.Key, desired, cancellationToken);
            var pinned = Preconditions.Pin(desired, live);
            try
            {
                return await inner.ApplyAsync(pinned, options, cancellationToken);
            }
            catch (KubernetesApiException race) when (race.IsConflict && pinned != desired && attempt < MaxAttempts)
            {
                // The caller requested no precondition, so the next attempt checks the object that exists now.
            }
        }
    }
}

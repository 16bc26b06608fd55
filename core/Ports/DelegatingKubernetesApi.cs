namespace GitOpsKafka.Core.Ports;

/// <summary>
/// A base class for decorators of <see cref="IKubernetesApi"/>. Override <see cref="WriteAsync{T}"/> to intercept all
/// writes, or another method to intercept only that call.
/// </summary>
public abstract class DelegatingKubernetesApi(IKubernetesApi inner) : IKubernetesApi
{
    public virtual Task<ObjectList> ListAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        CancellationToken cancellationToken
    ) => inner.ListAsync(type, @namespace, labelSelector, cancellationToken);

    public virtual IAsyncEnumerable<WatchEvent> WatchAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        string resourceVersion,
        CancellationToken cancellationToken
    ) => inner.WatchAsync(type, @namespace, labelSelector, resourceVersion, cancellationToken);

    public virtual Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken) =>
        inner.GetAsync(key, cancellationToken);

    public virtual Task<KubeObject> ApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) => WriteAsync("apply", desired.Key, () => inner.ApplyAsync(desired, options, cancellationToken));

    public virtual Task<KubeObject> ApplyStatusAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) => WriteAsync("status", desired.Key, () => inner.ApplyStatusAsync(desired, options, cancellationToken));

    public virtual Task<bool> DeleteAsync(ObjectKey key, string? uid, CancellationToken cancellationToken) =>
        WriteAsync("delete", key, () => inner.DeleteAsync(key, uid, cancellationToken));

    public virtual Task<bool> DeleteAndOrphanAsync(ObjectKey key, string uid, CancellationToken cancellationToken) =>
        WriteAsync("delete-alone", key, () => inner.DeleteAndOrphanAsync(key, uid, cancellationToken));

    public virtual Task<bool> RemoveFinalizerAsync(
        KubeObject live,
        string finalizer,
        CancellationToken cancellationToken
    ) => WriteAsync("release", live.Key, () => inner.RemoveFinalizerAsync(live, finalizer, cancellationToken));

    public virtual Task<bool> SetMetadataAsync(
        KubeObject live,
        string field,
        JsonArray items,
        CancellationToken cancellationToken
    ) => WriteAsync("apply", live.Key, () => inner.SetMetadataAsync(live, field, items, cancellationToken));

    public virtual Task CreateAsync(KubeObject desired, CancellationToken cancellationToken) =>
        inner.CreateAsync(desired, cancellationToken);

    /// <summary>
    /// Intercepts every write except <see cref="CreateAsync"/>.
    /// </summary>
    /// <param name="operation">The operation on the object, such as <c>apply</c>.</param>
    /// <param name="write">Performs the write on the inner client.</param>
    protected virtual Task<T> WriteAsync<T>(string operation, ObjectKey key, Func<Task<T>> write) => write();
}

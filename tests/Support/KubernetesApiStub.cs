namespace GitOpsKafka.Tests.Support;

/// <summary>
/// A base class for fake API servers. Any call that the derived class does not override fails the test.
/// </summary>
internal abstract class KubernetesApiStub : IKubernetesApi
{
    public virtual Task<ObjectList> ListAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        CancellationToken cancellationToken
    ) => throw Unexpected.Call();

    public virtual IAsyncEnumerable<WatchEvent> WatchAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        string resourceVersion,
        CancellationToken cancellationToken
    ) => throw Unexpected.Call();

    public virtual Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken) =>
        throw Unexpected.Call();

    public virtual Task<KubeObject> ApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) => throw Unexpected.Call();

    public virtual Task<KubeObject> ApplyStatusAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) => throw Unexpected.Call();

    public virtual Task<bool> DeleteAsync(ObjectKey key, string? uid, CancellationToken cancellationToken) =>
        throw Unexpected.Call();

    public virtual Task<bool> DeleteAndOrphanAsync(ObjectKey key, string uid, CancellationToken cancellationToken) =>
        throw Unexpected.Call();

    public virtual Task<bool> RemoveFinalizerAsync(
        KubeObject live,
        string finalizer,
        CancellationToken cancellationToken
    ) => throw Unexpected.Call();

    public virtual Task<bool> SetMetadataAsync(
        KubeObject live,
        string field,
        JsonArray items,
        CancellationToken cancellationToken
    ) => throw Unexpected.Call();

    public virtual Task CreateAsync(KubeObject desired, CancellationToken cancellationToken) => throw Unexpected.Call();
}

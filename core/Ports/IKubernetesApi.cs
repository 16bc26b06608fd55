namespace GitOpsKafka.Core.Ports;

/// <summary>
/// A client for a Kubernetes API server. Rejections and failures throw <see cref="KubernetesApiException"/>. "Not
/// found" is a return value, which is used only if the server reported it. Implementations are thread-safe.
/// </summary>
public interface IKubernetesApi
{
    /// <summary>
    /// Lists the objects of a type in one namespace, or in all namespaces if the namespace is null. The result includes
    /// the resource version from which to start a watch. In lists and watches, a GitOpsKafka resource may lack the
    /// <c>managedFields</c> entries of its status, and may have <see cref="SharedManagedFields"/>.
    /// </summary>
    Task<ObjectList> ListAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Streams the changes after a resource version. The sequence ends when the server closes the watch. If the version
    /// has expired (<see cref="KubernetesApiException.IsExpired"/>), the caller must list again.
    /// </summary>
    IAsyncEnumerable<WatchEvent> WatchAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        string resourceVersion,
        CancellationToken cancellationToken
    );

    /// <summary>Reads an object.</summary>
    /// <returns>Null if the server reports that the object does not exist.</returns>
    Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken);

    /// <summary>
    /// Creates or updates an object with server-side apply. It sets the given fields, and removes the fields that this
    /// field manager applied earlier and now omits. See also <see cref="ApplyOptions.IsMergePatch"/>. Source:
    /// https://kubernetes.io/docs/reference/using-api/server-side-apply/.
    /// </summary>
    /// <param name="desired">
    /// The object to apply. If it has a UID, the call fails with a conflict when that object was deleted or recreated.
    /// </param>
    Task<KubeObject> ApplyAsync(KubeObject desired, ApplyOptions options, CancellationToken cancellationToken);

    /// <summary>
    /// Updates the status subresource with server-side apply. Only the status of the given object is applied. The
    /// fields of a GitOpsKafka resource that this field manager wrote earlier and now omits or empties are removed.
    /// </summary>
    /// <param name="desired">
    /// The object with the status. If it has a <c>metadata.resourceVersion</c>, the call fails with a conflict when the
    /// live object has another version. Its UID is not a precondition.
    /// </param>
    Task<KubeObject> ApplyStatusAsync(KubeObject desired, ApplyOptions options, CancellationToken cancellationToken);

    /// <summary>
    /// Deletes an object. If a UID is given and the object has a different one, the call fails with a conflict.
    /// </summary>
    /// <returns>False if the object did not exist.</returns>
    Task<bool> DeleteAsync(ObjectKey key, string? uid, CancellationToken cancellationToken);

    /// <summary>
    /// Deletes an object and orphans its dependents. If the object has a different UID, the call fails with a conflict.
    /// </summary>
    /// <returns>
    /// False if the object did not exist. A deleted object may remain for a moment, marked as terminating.
    /// </returns>
    Task<bool> DeleteAndOrphanAsync(ObjectKey key, string uid, CancellationToken cancellationToken);

    /// <summary>
    /// Removes a finalizer from an object, regardless of which field manager added it. Kubernetes deletes a
    /// terminating object when its last finalizer is removed.
    /// </summary>
    /// <param name="live">
    /// The object. The call fails with a conflict if an object with a different UID now has its name.
    /// </param>
    /// <returns>False if the object did not exist.</returns>
    Task<bool> RemoveFinalizerAsync(KubeObject live, string finalizer, CancellationToken cancellationToken);

    /// <summary>Replaces a list in the metadata of an object, regardless of which field managers own its items.</summary>
    /// <param name="live">The object. The call fails with a conflict if it was modified after it was read.</param>
    /// <param name="field">Either <c>managedFields</c> or <c>ownerReferences</c>.</param>
    /// <returns>False if the object did not exist.</returns>
    Task<bool> SetMetadataAsync(KubeObject live, string field, JsonArray items, CancellationToken cancellationToken);

    /// <summary>
    /// Creates an object, such as a Kubernetes event. The server may generate its name from
    /// <c>metadata.generateName</c>.
    /// </summary>
    Task CreateAsync(KubeObject desired, CancellationToken cancellationToken);
}

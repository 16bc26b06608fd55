using System.Net;
using System.Runtime.CompilerServices;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Tests.Support.Faults;

/// <summary>
/// Injects faults into the Kubernetes API calls of one process. Kinds that the simulated histories never use are listed
/// and watched without faults, so that these calls do not shift the random sequence of a seed. Thread-safe.
/// </summary>
public sealed class FaultyKubernetes(IKubernetesApi inner, FaultPlan plan, ProcessIncarnation process) : IKubernetesApi
{
    private readonly FaultInjector _faults = new(plan, process, Unavailable);

    /// <summary>Returns whether a simulated history can contain objects of the type.</summary>
    public static bool IsUsedInHistories(ResourceType type) =>
        (type.Group != ResourceKinds.Group && type != ResourceType.KafkaOperations)
        || type.Kind is KafkaCluster.KindName or KafkaTopic.KindName or KafkaUser.KindName;

    public Task<ObjectList> ListAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        CancellationToken cancellationToken
    ) =>
        IsUsedInHistories(type)
            ? _faults.CallAsync(
                $"list {type}",
                () => inner.ListAsync(type, @namespace, labelSelector, cancellationToken),
                cancellationToken
            )
            : inner.ListAsync(type, @namespace, labelSelector, cancellationToken);

    public IAsyncEnumerable<WatchEvent> WatchAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        string resourceVersion,
        CancellationToken cancellationToken
    ) =>
        IsUsedInHistories(type)
            ? WatchWithFaultsAsync(type, @namespace, labelSelector, resourceVersion, cancellationToken)
            : inner.WatchAsync(type, @namespace, labelSelector, resourceVersion, cancellationToken);

    public Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken) =>
        _faults.CallAsync($"get {key}", () => inner.GetAsync(key, cancellationToken), cancellationToken);

    public Task<KubeObject> ApplyAsync(KubeObject desired, ApplyOptions options, CancellationToken cancellationToken) =>
        WriteAsync(
            $"apply {desired.Key}",
            desired.Key,
            () => inner.ApplyAsync(desired, options, cancellationToken),
            cancellationToken
        );

    public Task<KubeObject> ApplyStatusAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            $"apply status {desired.Key}",
            desired.Key,
            () => inner.ApplyStatusAsync(desired, options, cancellationToken),
            cancellationToken
        );

    public Task<bool> DeleteAsync(ObjectKey key, string? uid, CancellationToken cancellationToken) =>
        _faults.CallAsync($"delete {key}", () => inner.DeleteAsync(key, uid, cancellationToken), cancellationToken);

    public Task<bool> DeleteAndOrphanAsync(ObjectKey key, string uid, CancellationToken cancellationToken) =>
        _faults.CallAsync(
            $"delete {key} and orphan its dependents",
            () => inner.DeleteAndOrphanAsync(key, uid, cancellationToken),
            cancellationToken
        );

    public Task<bool> RemoveFinalizerAsync(KubeObject live, string finalizer, CancellationToken cancellationToken) =>
        WriteAsync(
            $"remove finalizer from {live.Key}",
            live.Key,
            () => inner.RemoveFinalizerAsync(live, finalizer, cancellationToken),
            cancellationToken
        );

    public Task<bool> SetMetadataAsync(
        KubeObject live,
        string field,
        JsonArray items,
        CancellationToken cancellationToken
    ) =>
        WriteAsync(
            $"set {field} of {live.Key}",
            live.Key,
            () => inner.SetMetadataAsync(live, field, items, cancellationToken),
            cancellationToken
        );

    public Task CreateAsync(KubeObject desired, CancellationToken cancellationToken) =>
        _faults.CallAsync(
            $"create {desired.Key}",
            () => inner.CreateAsync(desired, cancellationToken),
            cancellationToken
        );

    private async IAsyncEnumerable<WatchEvent> WatchWithFaultsAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        string resourceVersion,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var call = $"watch {type}";
        await _faults.BeforeCallAsync(call, cancellationToken);
        await foreach (
            var watchEvent in inner.WatchAsync(type, @namespace, labelSelector, resourceVersion, cancellationToken)
        )
        {
            await _faults.MaybeLagAsync(cancellationToken);
            if (_faults.Occurs(plan.Rates.WatchBreak, "watch break", call) || plan.IsPartitioned)
                yield break;
            if (_faults.Occurs(plan.Rates.WatchExpired, "watch expired", call))
                throw new KubernetesApiException(
                    HttpStatusCode.Gone,
                    "Expired",
                    $"too old resource version: {resourceVersion} ({watchEvent.ResourceVersion})"
                );
            yield return watchEvent;
        }
    }

    private Task<T> WriteAsync<T>(
        string call,
        ObjectKey key,
        Func<Task<T>> write,
        CancellationToken cancellationToken
    ) =>
        _faults.CallAsync(
            call,
            () =>
                _faults.Occurs(plan.Rates.Conflict, "conflict", call)
                    ? throw new KubernetesApiException(
                        HttpStatusCode.Conflict,
                        "Conflict",
                        $"Operation cannot be fulfilled on {key.Type} \"{key.Name}\": the object has been modified"
                    )
                    : write(),
            cancellationToken
        );

    private static KubernetesApiException Unavailable(string call) =>
        new(
            HttpStatusCode.ServiceUnavailable,
            "ServiceUnavailable",
            $"the server is currently unable to handle the request ({call})"
        );
}

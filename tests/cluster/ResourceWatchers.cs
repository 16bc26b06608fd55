using k8s;
using k8s.Models;

namespace GitOpsKafka.TestCluster;

/// <summary>Creates watchers for the kinds whose controllers the test harness emulates.</summary>
internal static class ResourceWatchers
{
    public static ResourceWatcher<V1Pod> ForPods(Kubernetes client, Func<V1Pod, CancellationToken, Task> handle) =>
        new(
            async cancellationToken =>
                await client.CoreV1.ListPodForAllNamespacesAsync(cancellationToken: cancellationToken),
            (version, cancellationToken) =>
                client.CoreV1.WatchListPodForAllNamespacesAsync(
                    resourceVersion: version,
                    cancellationToken: cancellationToken
                ),
            handle
        );

    public static ResourceWatcher<V1PersistentVolumeClaim> ForPvcs(
        Kubernetes client,
        Func<V1PersistentVolumeClaim, CancellationToken, Task> handle
    ) =>
        new(
            async cancellationToken =>
                await client.CoreV1.ListPersistentVolumeClaimForAllNamespacesAsync(
                    cancellationToken: cancellationToken
                ),
            (version, cancellationToken) =>
                client.CoreV1.WatchListPersistentVolumeClaimForAllNamespacesAsync(
                    resourceVersion: version,
                    cancellationToken: cancellationToken
                ),
            handle
        );

    public static ResourceWatcher<V1Ingress> ForIngresses(
        Kubernetes client,
        Func<V1Ingress, CancellationToken, Task> handle
    ) =>
        new(
            async cancellationToken =>
                await client.NetworkingV1.ListIngressForAllNamespacesAsync(cancellationToken: cancellationToken),
            (version, cancellationToken) =>
                client.NetworkingV1.WatchListIngressForAllNamespacesAsync(
                    resourceVersion: version,
                    cancellationToken: cancellationToken
                ),
            handle
        );

    public static ResourceWatcher<V1Service> ForServices(
        Kubernetes client,
        Action<V1Service> onChanged,
        Action<V1Service> onDeleted
    ) =>
        new(
            async cancellationToken =>
                await client.CoreV1.ListServiceForAllNamespacesAsync(cancellationToken: cancellationToken),
            (version, cancellationToken) =>
                client.CoreV1.WatchListServiceForAllNamespacesAsync(
                    resourceVersion: version,
                    cancellationToken: cancellationToken
                ),
            ToAsyncHandler(onChanged),
            onDeleted
        );

    public static ResourceWatcher<V1Endpoints> ForEndpoints(
        Kubernetes client,
        Action<V1Endpoints> onChanged,
        Action<V1Endpoints> onDeleted
    ) =>
        new(
            async cancellationToken =>
                await client.CoreV1.ListEndpointsForAllNamespacesAsync(cancellationToken: cancellationToken),
            (version, cancellationToken) =>
                client.CoreV1.WatchListEndpointsForAllNamespacesAsync(
                    resourceVersion: version,
                    cancellationToken: cancellationToken
                ),
            ToAsyncHandler(onChanged),
            onDeleted
        );

    private static Func<T, CancellationToken, Task> ToAsyncHandler<T>(Action<T> onChanged) =>
        (item, _) =>
        {
            onChanged(item);
            return Task.CompletedTask;
        };
}

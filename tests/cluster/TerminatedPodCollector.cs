using System.Net;
using k8s;
using k8s.Autorest;
using k8s.Models;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// Removes deleted pods as soon as their containers have terminated, as newer kubelets do. The kubelet of Kubernetes
/// 1.20 checks for such pods only every ten seconds (syncPeriod in pkg/kubelet/status), which would delay every restart
/// of a Kafka node.
/// </summary>
internal sealed class TerminatedPodCollector : IAsyncDisposable
{
    private readonly Kubernetes _client;
    private readonly ResourceWatcher<V1Pod> _watcher;

    private TerminatedPodCollector(string kubeconfigPath)
    {
        _client = new Kubernetes(KubernetesClientConfiguration.BuildConfigFromConfigFile(kubeconfigPath));
        _watcher = ResourceWatchers.ForPods(_client, RemoveIfTerminatedAsync);
    }

    /// <summary>Starts the collector for all namespaces.</summary>
    public static TerminatedPodCollector Start(string kubeconfigPath) => new(kubeconfigPath);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _watcher.DisposeAsync();
        _client.Dispose();
    }

    private async Task RemoveIfTerminatedAsync(V1Pod pod, CancellationToken cancellationToken)
    {
        // A container that has terminated and was already removed is reported as being created. A pod that never ran
        // has no IP address.
        if (
            pod.Metadata.DeletionTimestamp is null
            || pod.Status is not { PodIP: not null, ContainerStatuses: [_, ..] containers }
            || containers.Any(container => container.State?.Running is not null)
        )
        {
            return;
        }

        try
        {
            var immediately = new V1DeleteOptions
            {
                GracePeriodSeconds = 0,
                Preconditions = new V1Preconditions { Uid = pod.Uid() },
            };
            _ = await _client.CoreV1.DeleteNamespacedPodAsync(
                pod.Name(),
                pod.Namespace(),
                immediately,
                cancellationToken: cancellationToken
            );
        }
        catch (HttpOperationException exception)
            when (exception.Response.StatusCode is HttpStatusCode.NotFound or HttpStatusCode.Conflict)
        {
            // The kubelet removed the pod first.
        }
    }
}

using System.Net;
using System.Text.Json;
using k8s;
using k8s.Autorest;
using k8s.Models;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// Expands host-path volumes online, as the resizer of a CSI driver does: it sets the requested capacity on the volume
/// and then in the status of the PVC. kube-controller-manager cannot do this itself. The resizer survives restarts of
/// the API server.
/// </summary>
internal sealed class VolumeResizer : IAsyncDisposable
{
    private readonly Kubernetes _client;
    private readonly ResourceWatcher<V1PersistentVolumeClaim> _watcher;

    private VolumeResizer(string kubeconfigPath)
    {
        _client = new Kubernetes(KubernetesClientConfiguration.BuildConfigFromConfigFile(kubeconfigPath));
        _watcher = ResourceWatchers.ForPvcs(_client, ResizeAsync);
    }

    /// <summary>Starts the resizer for all namespaces.</summary>
    public static VolumeResizer Start(string kubeconfigPath) => new(kubeconfigPath);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _watcher.DisposeAsync();
        _client.Dispose();
    }

    /// <summary>
    /// Resizes the volume if its capacity differs from the request. A PVC cannot shrink, so a different size is always
    /// larger.
    /// </summary>
    private async Task ResizeAsync(V1PersistentVolumeClaim pvc, CancellationToken cancellationToken)
    {
        var requested = $"{pvc.Spec.Resources.Requests["storage"]}";
        if (pvc.Status?.Capacity is not { } capacity || $"{capacity["storage"]}" == requested)
        {
            return;
        }

        try
        {
            LocalVolumes.Resize(pvc);
            var size = new { storage = requested };
            await _client.CoreV1.PatchPersistentVolumeAsync(
                MergePatch(new { spec = new { capacity = size } }),
                pvc.Spec.VolumeName,
                cancellationToken: cancellationToken
            );
            await _client.CoreV1.PatchNamespacedPersistentVolumeClaimStatusAsync(
                MergePatch(new { status = new { capacity = size } }),
                pvc.Name(),
                pvc.Namespace(),
                cancellationToken: cancellationToken
            );
        }
        catch (HttpOperationException exception) when (exception.Response.StatusCode == HttpStatusCode.NotFound)
        {
            // The PVC was deleted in the meantime.
        }
    }

    private static V1Patch MergePatch(object change) =>
        new(JsonSerializer.Serialize(change), V1Patch.PatchType.MergePatch);
}

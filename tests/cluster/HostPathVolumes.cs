using System.Net.Http.Json;
using System.Text.Json;

namespace GitOpsKafka.TestCluster;

/// <summary>Manages the host-path volumes that kube-controller-manager provisions as folders on this machine.</summary>
internal static class HostPathVolumes
{
    // Hard-coded in Kubernetes, in pkg/volume/hostpath.
    private const string Root = "/tmp/hostpath_pv/";

    /// <summary>
    /// Creates a default StorageClass so that PVCs are bound. The controller deletes the folder of a volume with its
    /// PVC.
    /// </summary>
    public static async Task CreateDefaultStorageClassAsync(HttpClient http, CancellationToken cancellationToken)
    {
        var body = new
        {
            apiVersion = "storage.k8s.io/v1",
            kind = "StorageClass",
            metadata = new
            {
                name = "standard",
                annotations = new Dictionary<string, string>(StringComparer.Ordinal)
                {
                    ["storageclass.kubernetes.io/is-default-class"] = "true",
                },
            },
            provisioner = "kubernetes.io/host-path",
            allowVolumeExpansion = true,
        };
        using var response = await http.PostAsJsonAsync(
            "apis/storage.k8s.io/v1/storageclasses",
            body,
            cancellationToken
        );
        _ = response.EnsureSuccessStatusCode();
    }

    /// <summary>Deletes the folders of the PVCs that the tests left behind, which nothing else would remove.</summary>
    public static async Task DeleteLeftoversAsync(HttpClient http)
    {
        try
        {
            using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(5));
            using var volumes = JsonDocument.Parse(
                await http.GetStringAsync("api/v1/persistentvolumes", timeout.Token)
            );
            foreach (var volume in volumes.RootElement.GetProperty("items").EnumerateArray())
            {
                if (
                    volume.GetProperty("spec").TryGetProperty("hostPath", out var host)
                    && host.GetProperty("path").GetString() is { } path
                    && path.StartsWith(Root, StringComparison.Ordinal)
                    && Directory.Exists(path)
                )
                {
                    Directory.Delete(path, recursive: true);
                }
            }
        }
        catch (Exception exception)
            when (exception is HttpRequestException or OperationCanceledException or IOException)
        {
            // Leftover folders must not fail a test run that has finished.
        }
    }
}

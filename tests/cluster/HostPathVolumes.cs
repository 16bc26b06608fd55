using System.Net.Http.Json;
using System.Text.Json.Nodes;

namespace GitOpsKafka.TestCluster;

/// <summary>Manages the host-path volumes that kube-controller-manager provisions as folders on this machine.</summary>
internal static class HostPathVolumes
{
    // Hard-coded in Kubernetes, in pkg/volume/hostpath.
    public const string Root = "/tmp/hostpath_pv/";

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

    /// <summary>Returns the folders of all volumes.</summary>
    public static async Task<List<string>> ListFoldersAsync(HttpClient http, CancellationToken cancellationToken)
    {
        var volumes = JsonNode.Parse(await http.GetStringAsync("api/v1/persistentvolumes", cancellationToken))!;
        return
        [
            .. volumes["items"]!
                .AsArray()
                .Select(volume => (string?)volume!["spec"]!["hostPath"]?["path"])
                .OfType<string>()
                .Where(path => path.StartsWith(Root, StringComparison.Ordinal)),
        ];
    }

    /// <summary>Deletes the folders of the PVCs that the tests left behind, which nothing else would remove.</summary>
    /// <param name="forgotten">Further folders, which Kubernetes may no longer know.</param>
    public static async Task DeleteLeftoversAsync(HttpClient http, IEnumerable<string> forgotten)
    {
        try
        {
            using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(5));
            foreach (var path in (await ListFoldersAsync(http, timeout.Token)).Union(forgotten).Where(Directory.Exists))
            {
                Directory.Delete(path, recursive: true);
            }
        }
        catch (Exception exception)
            when (exception is HttpRequestException or OperationCanceledException or IOException)
        {
            // Leftover folders must not fail a test run that has finished.
        }
    }
}

using k8s;
using k8s.Models;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// Provisions local disks, as a CSI driver does. Each volume is a tmpfs of the requested size with an affinity for the
/// node of its first pod. It outlives its PVC, so that a test can inspect it, until <c>nodes down</c> unmounts it.
/// </summary>
public sealed class LocalVolumes : IAsyncDisposable
{
    private const string Provisioner = "tests.gitopskafka.io/local";

    private readonly Kubernetes _client;
    private readonly ResourceWatcher<V1PersistentVolumeClaim> _watcher;

    private LocalVolumes(string kubeconfigPath)
    {
        _client = new Kubernetes(KubernetesClientConfiguration.BuildConfigFromConfigFile(kubeconfigPath));
        _watcher = ResourceWatchers.ForPvcs(_client, ProvisionAsync);
    }

    /// <summary>Creates the StorageClasses <c>local</c> and <c>local-fast</c>, and serves them.</summary>
    public static async Task<LocalVolumes> StartAsync(NodeCluster cluster, CancellationToken cancellationToken)
    {
        foreach (var name in (string[])["local", "local-fast"])
        {
            var storageClass = $$"""
                {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: {{name}} },
                 provisioner: {{Provisioner}}, volumeBindingMode: WaitForFirstConsumer, allowVolumeExpansion: true}
                """;
            (await cluster.Kubectl.ApplyAsync($"---\n{storageClass}", cancellationToken)).EnsureSuccess();
        }
        return new LocalVolumes(cluster.KubeconfigPath);
    }

    /// <summary>Returns the folder of a PVC's volume on this machine.</summary>
    public static string FolderOf(V1PersistentVolumeClaim pvc) => $"{HostPathVolumes.Root}local-{pvc.Uid()}";

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _watcher.DisposeAsync();
        _client.Dispose();
    }

    /// <summary>Resizes the file system of a PVC, if it is a local volume.</summary>
    internal static void Resize(V1PersistentVolumeClaim pvc)
    {
        if (Directory.Exists(FolderOf(pvc)))
            SmallVolumes.Resize(FolderOf(pvc), pvc.Spec.Resources.Requests["storage"].ToInt64());
    }

    private async Task ProvisionAsync(V1PersistentVolumeClaim pvc, CancellationToken cancellationToken)
    {
        if (
            pvc.GetAnnotation("volume.beta.kubernetes.io/storage-provisioner") != Provisioner
            || pvc.GetAnnotation("volume.kubernetes.io/selected-node") is not { } node
            || Directory.Exists(FolderOf(pvc))
        )
            return;
        SmallVolumes.Mount(Directory.CreateDirectory(FolderOf(pvc)).FullName);
        Resize(pvc);
        var volume = KubernetesYaml.Deserialize<V1PersistentVolume>(
            $$"""
            metadata:
              name: local-{{pvc.Uid()}}
              annotations: {pv.kubernetes.io/provisioned-by: {{Provisioner}} }
            spec:
              storageClassName: {{pvc.Spec.StorageClassName}}
              capacity: {storage: {{pvc.Spec.Resources.Requests["storage"]}} }
              accessModes: [ReadWriteOnce]
              persistentVolumeReclaimPolicy: Delete
              hostPath: {path: {{FolderOf(pvc)}} }
              claimRef: {namespace: {{pvc.Namespace()}}, name: {{pvc.Name()}}, uid: {{pvc.Uid()}} }
              nodeAffinity:
                required:
                  nodeSelectorTerms:
                    - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [{{node}}]}]
            """
        );
        await _client.CoreV1.CreatePersistentVolumeAsync(volume, cancellationToken: cancellationToken);
    }
}

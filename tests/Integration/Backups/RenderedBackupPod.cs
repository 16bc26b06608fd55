using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Tests.Support.Backups;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>
/// Runs the rendered job of a backup or a restore of an external cluster. Like the kubelet, it provides only the Secret
/// keys that the rendered pod projects. Not thread-safe.
/// </summary>
internal sealed class RenderedBackupPod(StorageLocation storage) : IAsyncDisposable
{
    private readonly TempFolder _secrets = new("backup-secrets");
    private List<V1KeyToPath> _projectedKeys = [];

    public BackupProcess Process { get; } = new();

    /// <summary>Starts or restarts the pod.</summary>
    /// <param name="secret">The data of the one Secret that the cluster's connection references.</param>
    public Task StartAsync(Resource resource, ExternalKafkaCluster cluster, IReadOnlyDictionary<string, string> secret)
    {
        var volume = new BackupStorage { Volume = new VolumeStorage { ClaimName = "backups" } };
        var objects = BackupRenderer.Render(
            BackupIdentity.Of(resource),
            new BackupInputs(cluster, volume, Encryption: null, Source: null, []),
            new WorkerImage { Name = "gitopskafka" }
        );
        var pod = KubernetesJson.Deserialize<V1StatefulSet>(objects[^1].Json.GetRawText()).Spec.Template.Spec;
        _projectedKeys =
        [
            .. from source in pod.Volumes.Single(item => item.Projected is not null).Projected.Sources
            where cluster.Spec.Connection.SecretNames().Contains(source.Secret.Name, StringComparer.Ordinal)
            from item in source.Secret.Items
            select item,
        ];
        UpdateSecret(secret);

        var json = objects
            .Single(item => item.Key.Type == ResourceType.ConfigMaps)
            .At("data", BackupRenderer.JobFile)!
            .Value.GetString()!
            .Replace(BackupFiles.Folder, _secrets.File("."), StringComparison.Ordinal);
        return Process.StartAsync(
            JsonSerializer.Deserialize<BackupJob>(json, ResourceJson.Options)! with
            {
                Storage = storage,
            }
        );
    }

    public void UpdateSecret(IReadOnlyDictionary<string, string> secret)
    {
        foreach (var item in _projectedKeys)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(_secrets.File(item.Path))!);
            File.WriteAllText(_secrets.File(item.Path), secret[item.Key]);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Process.DisposeAsync();
        _secrets.Dispose();
    }
}

using GitOpsKafka.Tests.EndToEnd.Chaos.Load;
using GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Chaos;

/// <summary>The Helm release and the repository of a chaos run. Not thread-safe.</summary>
internal sealed class ChaosInstallation(EmptyCluster cluster, Timeline timeline)
{
    public const string Source = "gitsource/platform";

    private const string KafkaCluster = $"kafkacluster/{DesiredPlatform.Cluster}";

    private DesiredPlatform? _pushed;
    private int _revision;

    private static readonly TimeSpan InstallTimeout = TimeSpan.FromMinutes(10);

    /// <summary>Installs the chart, and waits until the resources of the first commit are ready.</summary>
    public async Task InstallAsync(DesiredPlatform initial, BackupBucket bucket)
    {
        cluster.Nodes.UseSmallVolumes();
        // The nodes cannot pull images, and the chart creates the cluster as soon as it runs.
        var kafka = TestDependencies.Current.Kafka(initial.Version);
        await cluster.Nodes.LoadKafkaImageAsync(kafka, CancellationToken.None);
        await PushAsync("Create the cluster", initial);
        await cluster.PushAsync("backup.yaml", bucket.Manifest);
        string[] values =
        [
            $"source.url={cluster.Repository.GitUrl}",
            "source.interval=5s",
            "events.cluster.heap=256Mi",
        ];
        // Combined nodes are used only with faults that stop no machine, so fewer replicas suffice.
        string[] small = ["events.cluster.replicas=1", "webhook.replicas=1"];
        await cluster.Helm.InstallAsync(initial.HasDedicatedControllers ? values : [.. values, .. small]);
        timeline.Add("install", "the chart is installed");
        await WaitForReadyAsync("kafkatopic/gitopskafka-events", HelmRelease.Namespace);
        await WaitForReadyAsync(KafkaCluster, DesiredPlatform.Namespace);
        await WaitForReadyAsync($"kafkatopic/{DesiredPlatform.LoadTopic}", DesiredPlatform.Namespace);
        await WaitForReadyAsync($"kafkauser/{DesiredPlatform.User}", DesiredPlatform.Namespace);
        await WaitForReadyAsync($"kafkauser/{DesiredPlatform.Observer}", DesiredPlatform.Namespace);
        await WaitForReadyAsync($"kafkabackup/{DesiredPlatform.Cluster}", DesiredPlatform.Namespace);
        // This holds only before the faults. A starting API server denies requests until it has read the roles.
        Assert.DoesNotContain(cluster.Nodes.AuditLog.Read(), entry => entry.Code == 403);
    }

    /// <returns>The SHA of the commit.</returns>
    public Task<string> PushAsync(string subject, DesiredPlatform platform)
    {
        _pushed = platform with { Revision = _revision };
        return cluster.WorkingCopy.CommitAndPushAsync(
            new Dictionary<string, string?> { ["platform.yaml"] = _pushed.ToYaml() },
            subject,
            CancellationToken.None
        );
    }

    /// <summary>Pushes a commit that changes only a label of the cluster.</summary>
    public Task RelabelAsync() => PushAsync($"Label revision {++_revision}", _pushed!);

    public async Task<string> GetBootstrapAsync(string listener)
    {
        var live = await cluster.FindAsync(KafkaCluster, DesiredPlatform.Namespace);
        var listeners = live!["status"]!["listeners"]!.AsArray();
        return (string)listeners.Single(entry => (string?)entry!["name"] == listener)!["bootstrapServers"]!;
    }

    public async Task<ClientCredentials> GetCredentialsAsync(string user) =>
        ClientCredentials.Of(
            await cluster.Kubernetes.CoreV1.ReadNamespacedSecretAsync(user, DesiredPlatform.Namespace)
        );

    /// <summary>
    /// Binds the volumes of the Kafka nodes to their machines, as local disks are. The test cluster's volumes can be
    /// mounted anywhere, so a restarted broker could otherwise join the rack of another replica.
    /// </summary>
    public async Task BindVolumesToMachinesAsync()
    {
        var core = cluster.Kubernetes.CoreV1;
        var pods = await core.ListNamespacedPodAsync(DesiredPlatform.Namespace);
        var volumes = await core.ListPersistentVolumeAsync();
        foreach (
            var volume in volumes.Items.Where(volume => volume is { Spec.NodeAffinity: null, Status.Phase: "Bound" })
        )
        {
            var user = pods.Items.FirstOrDefault(pod =>
                pod.Spec.Volumes.Any(mount => mount.PersistentVolumeClaim?.ClaimName == volume.Spec.ClaimRef.Name)
            );
            if (user?.Spec.NodeName is not { } machine)
                continue;
            var patch = $$"""
                {"spec": {"nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [
                  {"key": "kubernetes.io/hostname", "operator": "In", "values": ["{{machine}}"]}
                ]}]} } } }
                """;
            await core.PatchPersistentVolumeAsync(new V1Patch(patch, V1Patch.PatchType.MergePatch), volume.Name());
        }
    }

    /// <summary>Describes each volume of a broker that has another ID than the given one.</summary>
    public async Task<List<string>> FindOtherVolumesAsync(int id) =>
        [
            .. from pod in (await cluster.Kubernetes.CoreV1.ListNamespacedPodAsync(DesiredPlatform.Namespace)).Items
            where pod.Name().Contains("-brokers-", StringComparison.Ordinal)
            from volume in pod.Spec.Volumes
            where volume.PersistentVolumeClaim is not null && volume.Name != $"data-{id}"
            select $"{pod.Name()} mounts {volume.Name}",
        ];

    /// <summary>Saves the whole log of each pod, and that of its previous container.</summary>
    public async Task SaveLogsAsync(string folder)
    {
        foreach (var pod in (await cluster.Kubernetes.CoreV1.ListPodForAllNamespacesAsync()).Items)
        {
            string[] logs =
            [
                "logs",
                pod.Name(),
                $"--namespace={pod.Namespace()}",
                "--timestamps",
                "--request-timeout=20s",
            ];
            var hasRestarted = pod.Status.ContainerStatuses?.Any(container => container.RestartCount > 0) == true;
            var previous = hasRestarted ? await ReadAsync([.. logs, "--previous"]) : "";
            await File.WriteAllTextAsync(Path.Combine(folder, $"{pod.Name()}.log"), previous + await ReadAsync(logs));
        }

        async Task<string> ReadAsync(string[] arguments)
        {
            var run = await cluster.Nodes.Kubectl.RunAsync(CancellationToken.None, arguments);
            return run.Output + run.Error;
        }
    }

    private async Task WaitForReadyAsync(string resource, string @namespace)
    {
        await cluster.WaitForReadyAsync(resource, @namespace, timeout: InstallTimeout);
        timeline.Add("install", $"{resource} is ready");
    }
}

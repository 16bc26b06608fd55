using GitOpsKafka.Cli.Simulation.Backups;
using GitOpsKafka.Cli.Simulation.Time;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Tests.Support.Histories;
using GitOpsKafka.Tests.Support.Time;

namespace GitOpsKafka.Tests.Simulation.Backups;

/// <summary>A simulated installation with one cluster, whose worker also monitors backups and restores.</summary>
internal sealed class BackupPlatform
{
    public const string WorkerImage = "registry.example.com/gitopskafka:0.1.0";
    public const string SecretContent = "hunter2-hunter2";

    public const string BackupYaml = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaBackup
        metadata: {name: orders, namespace: streaming}
        spec:
          clusterRef: {name: orders}
          encryption: {key: {secretKeyRef: {name: backup, key: key}}}
          storage:
            s3:
              bucket: kafka-backups
              credentials:
                accessKeyId: {secretKeyRef: {name: backup, key: id}}
                secretAccessKey: {secretKeyRef: {name: backup, key: secret}}

        """;

    public const string RestoreYaml = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaRestore
        metadata: {name: undo, namespace: streaming}
        spec:
          clusterRef: {name: orders}
          backupRef: {name: orders}
          topics: {include: [orders.v1]}

        """;

    public static readonly ResourceKey BackupKey = ResourceKey.Of(KafkaBackup.KindName, "streaming", "orders");
    public static readonly ResourceKey RestoreKey = ResourceKey.Of(KafkaRestore.KindName, "streaming", "undo");

    private static readonly ImmutableSortedDictionary<string, string> Empty = ImmutableSortedDictionary.Create<
        string,
        string
    >(StringComparer.Ordinal);

    private readonly FaultFreePlatform _platform;
    private ImmutableSortedDictionary<string, string> _files = Empty.Add(
        "cluster.yaml",
        new ClusterManifest("orders", Controllers: 0, Brokers: 1, "4.2.1", Empty).ToYaml()
    );
    private int _commits;

    public BackupPlatform() => _platform = new FaultFreePlatform(Environment, new Random(2));

    public SimulationEnvironment Environment { get; } = new(new Random(1)) { MonitorsBackups = true };

    /// <summary>Whether the first commit has a backup. Polling it slows a simulation down.</summary>
    public bool HasBackup { get; init; } = true;

    public SimulatedBackupPod BackupPod => Environment.Backups.Of(BackupKey);

    public SimulatedBackupPod RestorePod => Environment.Backups.Of(RestoreKey);

    public IEnumerable<PlatformEvent> Events => Environment.EventLog.Records.Select(record => record.Event);

    /// <summary>Runs a scenario after the first commit, with the cluster and any backup, has been applied.</summary>
    /// <param name="isInstalled">Whether the objects of an installation and the backup's Secret exist.</param>
    public void Run(Func<Task> scenario, bool isInstalled = true)
    {
        Push(HasBackup ? _files.Add("backup.yaml", BackupYaml) : _files);
        new SimulationLoop(Environment.Clock, SimulationLimits.Strict).Run(async () =>
        {
            if (isInstalled)
            {
                await InstallWorkerAsync(WorkerImage);
                await CreateSourceStatusAsync();
                await CreateSecretAsync("id", "secret", "key");
            }

            return await _platform.RunAsync(async () =>
            {
                await WaitAsync(minutes: 2);
                try
                {
                    await scenario();
                }
                catch (Exception failure)
                {
                    var trace = string.Join('\n', Environment.Trace.Lines.TakeLast(40));
                    throw new InvalidOperationException($"The scenario failed after:\n{trace}", failure);
                }

                Assert.DoesNotContain(Environment.Trace.Lines, line =>
                    line.Contains("unexpectedly") || line.Contains("Failed to monitor")
                );
                return true;
            });
        });
    }

    /// <summary>Commits a file, or its removal if the content is null, and waits for a minute.</summary>
    public Task CommitAsync(string file, string? content)
    {
        Push(content is null ? _files.Remove(file) : _files.SetItem(file, content));
        _platform.TriggerReconcile();
        return WaitAsync(minutes: 1);
    }

    /// <summary>Commits a file without triggering the reconciler. The message names the author.</summary>
    /// <returns>The SHA of the commit.</returns>
    public string PushAs(string author, string file, string? content)
    {
        _files = content is null ? _files.Remove(file) : _files.SetItem(file, content);
        Push(new Push($"Work of {author}", _files, ++_commits) { Author = $"{author} <{author}@example.com>" });
        return Environment.Repository.Head;
    }

    /// <summary>Pushes a commit with an error, which the next commit removes.</summary>
    public void PushInvalid()
    {
        Environment.Repository.Push(new Push("typo", _files.Add("typo.yaml", "kind: ["), ++_commits));
        _platform.TriggerReconcile();
    }

    public void TriggerReconcile() => _platform.TriggerReconcile();

    public void KillWorker() => _platform.KillWorker();

    public void KillReconciler() => _platform.KillReconciler();

    public Task WaitAsync(double minutes = 0, double seconds = 0) =>
        Task.Delay(TimeSpan.FromSeconds((minutes * 60) + seconds), Environment.Clock);

    public Task<KubeObject?> FindAsync(ObjectKey key) => Environment.Kubernetes.GetAsync(key, default);

    public Task<KubeObject?> FindAsync(ResourceKey key) => FindAsync(ResourceKinds.ObjectOf(key));

    public Task<KubeObject?> FindStatefulSetAsync(ResourceKey key) => FindAsync(BackupRenderer.StatefulSetKeyOf(key));

    public async Task<KafkaBackupStatus> BackupStatusAsync() =>
        ResourceJson.Read<KafkaBackup>((await FindAsync(BackupKey))!.Json).Status!;

    public async Task<KafkaRestoreStatus> RestoreStatusAsync() =>
        ResourceJson.Read<KafkaRestore>((await FindAsync(RestoreKey))!.Json).Status!;

    /// <summary>Returns a condition as <c>STATUS REASON: MESSAGE</c>.</summary>
    public async Task<string> ConditionAsync(ResourceKey key, string type = "Ready")
    {
        var status = BackupResources.StatusOf(BackupResources.Read((await FindAsync(key))!))!;
        var condition = status.Conditions.Single(candidate => candidate.Type == type);
        return $"{condition.Status} {condition.Reason}: {condition.Message}";
    }

    /// <summary>Applies the worker's StatefulSet without pods, as an installation or an upgrade does.</summary>
    public Task InstallWorkerAsync(string image) =>
        ApplyAsync(
            ResourceType.StatefulSets,
            $$"""
            {"metadata": {"name": "gitopskafka-worker", "namespace": "gitopskafka"},
             "spec": {"replicas": 0, "serviceName": "gitopskafka-worker",
               "selector": {"matchLabels": {"app": "worker"} },
               "template": {"metadata": {"labels": {"app": "worker"} },
                 "spec": {"imagePullSecrets": [{"name": "registry"}],
                   "containers": [{"name": "worker", "image": "{{image}}"}] } } } }
            """
        );

    /// <summary>The reconciler confirms a deletion in this status after its final checkpoint.</summary>
    private Task CreateSourceStatusAsync() =>
        ApplyAsync(
            ResourceType.ConfigMaps,
            $$"""
            {"metadata": {"name": "{{RepositoryConfigMap.Name}}", "namespace": "gitopskafka",
              "labels": {"{{MetadataKeys.Cluster}}": "{{RepositoryConfigMap.ClusterLabel}}"} } }
            """
        );

    public Task CreateSecretAsync(params string[] keys)
    {
        var value = Convert.ToBase64String(Encoding.UTF8.GetBytes(SecretContent));
        var data = JsonSerializer.Serialize(keys.ToDictionary(key => key, _ => value));
        return ApplyAsync(
            ResourceType.Secrets,
            $$"""{"metadata": {"name": "backup", "namespace": "streaming"}, "data": {{data}} }"""
        );
    }

    public Task ApplyAsync(ResourceType type, string json)
    {
        var node = JsonNode.Parse(json)!;
        node["apiVersion"] = type.ApiVersion;
        node["kind"] = type.Kind;
        return Environment.Kubernetes.ApplyAsync(KubeObject.Of(type, node), new ApplyOptions("kubectl"), default);
    }

    private void Push(ImmutableSortedDictionary<string, string> files)
    {
        _files = files;
        Push(new Push("change", files, ++_commits));
    }

    private void Push(Push push)
    {
        Environment.Repository.Push(push);
        Assert.Empty(Environment.Repository.RevisionOf(Environment.Repository.Head).Errors);
    }
}

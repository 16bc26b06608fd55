using System.Diagnostics;
using System.Security.Cryptography;
using Confluent.Kafka;
using GitOpsKafka.Core.Kinds.Backups;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>
/// Follows docs/guides/restore.md with real backup pods and a real S3 server. Under soak, it first undoes a
/// topic deletion, and finally removes that topic under a deletion delay.
/// </summary>
[Collection(RealPlatformCollection.Name)]
public sealed class RecoveryTests(RealPlatform platform, ITestOutputHelper output) : IAsyncLifetime
{
    private const string Namespace = VaultManifests.Namespace;
    private const string Topic = $"kafkatopic/{VaultManifests.TopicName}";
    private const string PlatformFile = "vault.yaml";
    private const string TopicFile = "vault-topic.yaml";
    private const string BackupFile = "vault-backup.yaml";
    private const string RestoreFile = "vault-restore.yaml";

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(4);
    private static readonly List<string> Deposits = [.. Enumerable.Range(0, 100).Select(number => $"deposit {number}")];
    private static readonly string[] AllTopics =
    [
        Topic,
        $"kafkatopic/{VaultHistory.Tiered}",
        $"kafkatopic/{VaultHistory.Compacted}",
        $"kafkatopic/{VaultHistory.Transactional}",
    ];
    private static readonly string RepositoryManifest = Path.Combine(
        Checkout.Root,
        "manifests/install/repository.yaml"
    );

    private readonly long _started = Stopwatch.GetTimestamp();
    private readonly TempFolder _folder = new("recovery");
    private readonly VaultRemoteStorage _remoteStorage = new(platform);
    private SeaweedServer? _store;

    private SeaweedServer Store => _store!;

    private VaultManifests Manifests => new(Store.Endpoint, Store.Bucket);

    private string KeyFile => _folder.File("key");

    private ClusterDiagnostics Diagnostics => new(platform.Kubernetes, platform.Cluster.Kubectl);

    public Task InitializeAsync() =>
        File.WriteAllTextAsync(KeyFile, Convert.ToBase64String(RandomNumberGenerator.GetBytes(32)));

    public async Task DisposeAsync()
    {
        if (_store is not null)
            await _store.DisposeAsync();
        _folder.Dispose();
    }

    [SkippableFact]
    public async Task Lost_records_are_recovered_while_the_clients_keep_running()
    {
        var skipReason = platform.SkipReason ?? TestDependencies.Current.SeaweedSkipReason;
        Skip.If(skipReason is not null, skipReason);
        Skip.IfNot(platform.Cluster.IsLocal, $"The nodes of {NodeCluster.KubeconfigVariable} do not have the image.");
        try
        {
            await using var clients = await ProvisionAsync();
            var history = new VaultHistory(clients);
            await WriteHistoryAsync(history);
            await AddBackupAsync();
            if (Campaign.IsSoak)
            {
                await DeleteTopicAsync(clients);
                await UndoAsync(clients);
            }
            else
            {
                await WriteDepositsAsync(clients);
                clients.StartProducer();
            }

            Assert.Equal(Deposits[40..60], clients.ReadNext("billing", 20));
            await RecoverAsync(clients);
            await history.AssertRestoredAsync();
            LogStep("all records and groups checked");
            await AssertAuditLogAsync();
            if (Campaign.IsSoak)
                await DeleteWithDelayAsync(clients);
        }
        catch (Exception)
        {
            output.WriteLine(await Diagnostics.DescribeAsync());
            output.WriteLine(platform.Reconciler.LogTail());
            output.WriteLine(platform.Worker.LogTail());
            throw;
        }
        finally
        {
            // This also ends a suspension.
            await KubectlAsync("delete", "--filename", RepositoryManifest, "--ignore-not-found");
            await platform.RemoveAsync(PlatformFile, TopicFile, BackupFile, RestoreFile);
        }

        await platform.ApproveDeletionAsync("kafkacluster/vault", Namespace);
        await WaitUntilAsync(async () => await FindAsync("kafkabackup/vault") is null, "the backup to be deleted");
    }

    private async Task<VaultClients> ProvisionAsync()
    {
        var address = System.Net.IPAddress.Parse(platform.Cluster.Host);
        // The store takes a while to start, but needs no CPU for that.
        var loading = ProductImage.LoadAsync(platform.Cluster);
        _store = await SeaweedServer.StartAsync(TestDependencies.Current, address, None);
        await loading;
        await KubectlAsync("apply", "--filename", RepositoryManifest);
        await platform.Namespaces.CreateAsync(Namespace);
        await CreateBackupSecretsAsync();
        await _remoteStorage.InstallPluginAsync();
        LogStep("store and image ready");

        await PushAsync(
            "Add the vault",
            (PlatformFile, VaultManifests.Platform(isRebuilt: false)),
            (TopicFile, VaultManifests.Topic)
        );
        await WaitForReadyAsync(["kafkacluster/vault", "kafkauser/teller", .. AllTopics]);
        var secret = await ReadSecretAsync("teller");
        var listener = (await FindAsync("kafkacluster/vault"))!.Value.GetProperty("status").GetProperty("listeners")[0];
        return new VaultClients(
            listener.GetProperty("bootstrapServers").GetString()!,
            Encoding.UTF8.GetString(secret["ca.crt"]),
            Encoding.UTF8.GetString(secret["password"])
        );
    }

    private async Task WriteHistoryAsync(VaultHistory history)
    {
        await WaitUntilAsync(history.AreTopicsVisible, "the ACLs to take effect");
        await history.WriteAsync();
        await WaitUntilAsync(history.IsCompacted, "the compaction");
        await WaitUntilAsync(() => _remoteStorage.IsOffloadedAsync(VaultHistory.Tiered), "a segment to be offloaded");
        LogStep("records written, compacted and offloaded");
    }

    /// <summary>
    /// At first, remote reads are so slow that Kafka responds to fetches with neither records nor an error. The backup
    /// must report that, and must not conclude that the records of any topic are gone.
    /// </summary>
    private async Task AddBackupAsync()
    {
        await _remoteStorage.SetReadDelayAsync(TimeSpan.FromSeconds(1));
        await PushAsync("Back up the vault", (BackupFile, Manifests.Backup(isRebuilt: false)));
        await WaitUntilAsync(ReportsTieredTopicAsync, "the backup to report the slow topic");
        LogStep("slow topic reported");
        await _remoteStorage.SetReadDelayAsync(TimeSpan.FromMilliseconds(200));
        await WaitUntilAsync(async () => !await ReportsTieredTopicAsync(), "the backup to copy the slow topic");
        await WaitForReadyAsync("kafkabackup/vault");

        async Task<bool> ReportsTieredTopicAsync() =>
            $"{await FindAsync("kafkabackup/vault")}".Contains(VaultHistory.Tiered, StringComparison.Ordinal);
    }

    private async Task WriteDepositsAsync(VaultClients clients)
    {
        clients.StartConsumer();
        await clients.WriteAsync(Deposits);
        Assert.Equal(Deposits[..40], clients.ReadNext("billing", 40));
        await WaitUntilAsync(() => clients.Received.Count == Deposits.Count, "the consumer to read all deposits");
    }

    private async Task DeleteTopicAsync(VaultClients clients)
    {
        await WaitForCheckpointAsync();
        var coverage = (await PlanAsync(TopicFile, "", "KafkaTopic")).GetProperty("backups")[0];
        Assert.True(coverage.GetProperty("covered").GetBoolean(), coverage.ToString());

        // The deletion follows these writes immediately, so they depend on the final checkpoint.
        await WriteDepositsAsync(clients);
        await PushAsync("Delete the deposits by mistake", (TopicFile, null));
        await platform.ApproveDeletionAsync(Topic, Namespace);
        await WaitUntilAsync(async () => await FindAsync(Topic) is null, "the topic to be deleted");
        LogStep("topic deleted");
    }

    private async Task UndoAsync(VaultClients clients)
    {
        clients.StartProducer();
        var preview = (await PlanAsync(RestoreFile, VaultManifests.Undo, "KafkaRestore")).GetProperty("restore");
        Assert.True(preview.TryGetProperty("records", out var records), preview.ToString());
        Assert.Equal(Deposits.Count, records.GetInt32());

        var started = Stopwatch.GetTimestamp();
        await PushAsync("Undo the deletion", (TopicFile, VaultManifests.Topic), (RestoreFile, VaultManifests.Undo));
        await WaitForReadyAsync("kafkarestore/undo", Topic);
        await WaitForClientsAsync(clients);
        LogStep($"undo took {Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s");

        Assert.Contains(ErrorCode.TopicAuthorizationFailed, clients.WriteErrors);
        Assert.Equal(Deposits, clients.ReadAll()[..Deposits.Count]);
        Assert.Equal(Deposits, clients.Received.Where(Deposits.Contains));
    }

    private async Task RecoverAsync(VaultClients clients)
    {
        var clusterCa = await ReadSecretAsync("vault-cluster-ca-key");
        var clientsCa = await ReadSecretAsync("vault-clients-ca-key");
        var password = (await ReadSecretAsync("teller"))["password"];
        await WaitForCheckpointAsync();
        var incident = DateTimeOffset.UtcNow;
        await KubectlAsync("delete", "namespace", Namespace, "--timeout=150s");
        LogStep("namespace and volumes deleted");
        await AssertLossIsReportedAsync();

        var started = Stopwatch.GetTimestamp();
        await RunCliAsync(["suspend", .. Source]);
        await RunCliAsync(["backup", "verify", .. BackupLocation]);
        await KubectlAsync("create", "namespace", Namespace);
        await CreateBackupSecretsAsync();
        await _remoteStorage.InstallPluginAsync();
        await CreateSecretAsync("saved-cluster-ca", ("ca.crt", clusterCa["ca.crt"]), ("ca.key", clusterCa["ca.key"]));
        await CreateSecretAsync("saved-clients-ca", ("ca.crt", clientsCa["ca.crt"]), ("ca.key", clientsCa["ca.key"]));
        await CreateSecretAsync("saved-passwords", ("teller", password));
        await PushAsync(
            "Recover the vault",
            (PlatformFile, VaultManifests.Platform(isRebuilt: true)),
            (BackupFile, Manifests.Backup(isRebuilt: true)),
            (RestoreFile, Manifests.Recovery(incident))
        );
        await WaitUntilAsync(IsSourceAtHeadAsync, "the reconciler to read the recovery commit");
        await RunCliAsync(["resume", .. Source]);
        await WaitForReadyAsync(["kafkarestore/recovery", .. AllTopics]);
        await WaitForClientsAsync(clients);
        var recoveryTime = Stopwatch.GetElapsedTime(started);

        var point = ResourceJson.Read<KafkaRestore>((await FindAsync("kafkarestore/recovery"))!.Value).Status!.Point!;
        var acknowledged = clients.Acknowledged.ToList();
        var stored = clients.ReadAll();
        var lost = acknowledged.FindAll(record => !stored.Contains(record.Value));
        LogStep(
            $"recovery time {recoveryTime.TotalSeconds:0.0} s; recovery point "
                + $"{(incident - point.Time).TotalSeconds:0.0} s before the incident; {lost.Count} later records lost"
        );
        Assert.All(lost, record => Assert.InRange(record.At, point.Time, DateTimeOffset.UtcNow - recoveryTime));
        Assert.Equal(Deposits, stored[..Deposits.Count]);
        Assert.Equal(Deposits[60..], clients.ReadNext("billing", 40));
        Assert.Equal(Deposits, clients.Received.Where(Deposits.Contains));
        await WaitForReadyAsync("kafkacluster/vault", "kafkauser/teller", "kafkabackup/vault");
    }

    private Task AssertLossIsReportedAsync() =>
        Eventually.TrueAsync(
            async () =>
                await InvokeCliAsync(["status", "-A"]) is { ExitCode: 1, Output: var text }
                && text.Contains(
                    $"ResourceDeleted in KafkaTopic/{Namespace}/{VaultManifests.TopicName}",
                    StringComparison.Ordinal
                )
                && text.Contains($"namespace {Namespace} does not exist", StringComparison.Ordinal),
            "status to name the lost topic",
            TimeSpan.FromMinutes(2)
        );

    private async Task DeleteWithDelayAsync(VaultClients clients)
    {
        var cluster = VaultManifests
            .Platform(isRebuilt: true)
            .Replace("  version:", $"  deletionDelay: {DelayedDeletion.Delay}\n  version:", StringComparison.Ordinal);
        await PushAsync("Delay deletions", (PlatformFile, cluster), (RestoreFile, null));
        var deletion = new DelayedDeletion(platform, clients, TopicFile);
        await deletion.RevertAsync();
        LogStep("delayed deletion reverted");
        await deletion.CompleteAsync(ReadEventsAsync);
        LogStep("delayed deletion completed");
    }

    private async Task<List<PlatformEvent>> ReadEventsAsync() =>
        (await platform.AuditAsync("export"))
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => EventCodec.Decode(JsonElement.Parse(line).GetProperty("value").GetBytesFromBase64()))
            .Select(decoded => Assert.IsType<DecodedEvent.Known>(decoded).Envelope.Data)
            .Where(data => data.About.Namespace == Namespace)
            .ToList();

    private async Task AssertAuditLogAsync()
    {
        var events = await ReadEventsAsync();

        Assert.Equal(
            Campaign.IsSoak ? ["undo completed", "recovery completed"] : ["recovery completed"],
            events
                .OfType<PlatformEvent.RestoreFinished>()
                .Select(end => $"{end.Resource.Name} {end.Reason ?? "completed"}")
                .Order()
                .Reverse()
        );
        if (!Campaign.IsSoak)
            return;
        var checkpoints = events.OfType<PlatformEvent.CheckpointStored>().Select(stored => stored.Hash).ToList();
        Assert.Contains(
            events.OfType<PlatformEvent.RestoreStarted>().Single(start => start.Resource.Name == "undo").Hash,
            checkpoints
        );
        Assert.Single(events.OfType<PlatformEvent.ChangeApplied>(), applied =>
            applied.Effects is [var first, ..] && first.StartsWith("take a final checkpoint", StringComparison.Ordinal)
        );
    }

    private static string[] Source => ["source/platform", "--namespace", Installation.Namespace];

    private string[] BackupLocation =>
        [
            $"--from=s3://{Store.Bucket}/{VaultManifests.Prefix}",
            $"--endpoint={Store.Endpoint}",
            $"--access-key-id-file={Store.AccessKeyIdFile}",
            $"--secret-access-key-file={Store.SecretAccessKeyFile}",
            $"--encryption-key-file={KeyFile}",
        ];

    private async Task<bool> IsSourceAtHeadAsync()
    {
        var source = await platform.Kubernetes.CoreV1.ReadNamespacedConfigMapAsync(
            RepositoryConfigMap.Name,
            Installation.Namespace
        );
        return source
            .Data[RepositoryConfigMap.StatusKey]
            .Contains(await platform.GetHeadAsync(), StringComparison.Ordinal);
    }

    /// <summary>Waits until the producer has written another record, and the consumer has received it.</summary>
    private async Task WaitForClientsAsync(VaultClients clients)
    {
        var count = clients.Acknowledged.Count;
        await WaitUntilAsync(() => clients.Acknowledged.Count > count, "the producer to continue");
        var (value, _) = clients.Acknowledged.ElementAt(count);
        // A new consumer shows whether Kafka has the records, regardless of how the running one recovers.
        var stored = clients.ReadAll();
        Assert.Equal(Deposits, stored[..Deposits.Count]);
        Assert.Contains(value, stored);
        try
        {
            await WaitUntilAsync(() => clients.Received.Contains(value), $"the consumer to receive {value}");
        }
        catch (Exception)
        {
            output.WriteLine(clients.ConsumerLog);
            throw;
        }
        finally
        {
            LogStep(
                $"the consumer is at {clients.Received.Last()}, after these errors: {string.Join(", ", clients.ReadErrors.Distinct())}"
            );
        }
    }

    private Task WaitForCheckpointAsync()
    {
        var now = DateTimeOffset.UtcNow;
        return WaitUntilAsync(
            async () =>
                ResourceJson
                    .Read<KafkaBackup>((await FindAsync("kafkabackup/vault"))!.Value)
                    .Status?.LastRecoverablePoint?.Time > now,
            "a new checkpoint"
        );
    }

    /// <summary>Waits until each resource is Ready, and fails as soon as a restore has failed.</summary>
    private async Task WaitForReadyAsync(params string[] resources)
    {
        foreach (var resource in resources)
        {
            await WaitUntilAsync(() => IsReadyAsync(resource), $"{resource} to be Ready");
            LogStep($"{resource} ready");
        }
    }

    private async Task<bool> IsReadyAsync(string resource)
    {
        if (await FindAsync(resource) is not { } live || !live.TryGetProperty("status", out var status))
            return false;
        Assert.False(status.TryGetProperty("failure", out _), $"{resource} has failed: {status}");
        return status.TryGetProperty("conditions", out var conditions)
            && conditions
                .EnumerateArray()
                .Any(entry =>
                    entry.GetProperty("type").ValueEquals("Ready") && entry.GetProperty("status").ValueEquals("True")
                );
    }

    private Task WaitUntilAsync(Func<bool> condition, string description) =>
        WaitUntilAsync(() => Task.FromResult(condition()), description);

    private Task WaitUntilAsync(Func<Task<bool>> condition, string description) =>
        Eventually.TrueAsync(
            async () =>
            {
                if (await condition())
                    return true;
                if (await Diagnostics.FindFailedPodAsync() is { } failure)
                    Assert.Fail($"Stopped waiting for {description}, because {failure}");
                // Listing all pods takes CPU time away from them.
                await Task.Delay(TimeSpan.FromMilliseconds(500));
                return false;
            },
            description,
            WaitTimeout
        );

    /// <summary>Returns the change of one kind from the plan of a new file content.</summary>
    private async Task<JsonElement> PlanAsync(string file, string text, string kind) =>
        (await platform.PlanAsync(file, text))
            .GetProperty("changes")
            .EnumerateArray()
            .Single(change =>
                change.GetProperty("resource").GetString()!.StartsWith($"{kind}/{Namespace}/", StringComparison.Ordinal)
            );

    private Task PushAsync(string message, params (string File, string? Text)[] files) =>
        platform.PushAsync(files.ToDictionary(file => file.File, file => file.Text), message);

    private Task<JsonElement?> FindAsync(string resource) => platform.FindAsync(resource, Namespace);

    private Task<string> KubectlAsync(params string[] arguments) => platform.Cluster.Kubectl.GetAsync(None, arguments);

    private async Task RunCliAsync(string[] arguments) => (await InvokeCliAsync(arguments)).EnsureSuccess();

    private Task<ToolRun> InvokeCliAsync(string[] arguments)
    {
        var environment = new Dictionary<string, string?> { ["KUBECONFIG"] = platform.Cluster.KubeconfigPath };
        return ToolRun.RunAsync("dotnet", [Checkout.GetProgramPath("cli"), .. arguments], None, environment);
    }

    private async Task CreateBackupSecretsAsync()
    {
        await CreateSecretAsync(
            "backup-bucket",
            ("access-key-id", Encoding.UTF8.GetBytes(Store.AccessKeyId)),
            ("secret-access-key", Encoding.UTF8.GetBytes(Store.SecretAccessKey))
        );
        await CreateSecretAsync("backup-key", ("key", await File.ReadAllBytesAsync(KeyFile)));
    }

    private Task<V1Secret> CreateSecretAsync(string name, params (string Key, byte[] Value)[] data) =>
        platform.Kubernetes.CoreV1.CreateNamespacedSecretAsync(
            new V1Secret
            {
                Metadata = new V1ObjectMeta { Name = name },
                Data = data.ToDictionary(entry => entry.Key, entry => entry.Value),
            },
            Namespace
        );

    private async Task<IDictionary<string, byte[]>> ReadSecretAsync(string name) =>
        (await platform.Kubernetes.CoreV1.ReadNamespacedSecretAsync(name, Namespace)).Data;

    private void LogStep(string step)
    {
        var seconds = Stopwatch.GetElapsedTime(_started).TotalSeconds;
        output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{seconds, 6:0.0} s  {step}"));
    }
}

using Confluent.Kafka.Admin;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using AclBinding = Confluent.Kafka.Admin.AclBinding;
using AclOperation = Confluent.Kafka.Admin.AclOperation;
using ResourceType = Confluent.Kafka.Admin.ResourceType;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>
/// Runs the rendered jobs against a real broker, as a principal that may only use the topics and groups of one team.
/// </summary>
public sealed class ExternalBackupTests : IAsyncLifetime, IDisposable
{
    private const string Topic = "billing.invoices";
    private const string Group = "billing.readers";

    private static readonly LocalClusterRef Reference = new() { Kind = ExternalKafkaCluster.KindName, Name = "legacy" };

    private static readonly KafkaBackup Backup = new()
    {
        Metadata = new ResourceMetadata { Name = "legacy", Namespace = "streaming" },
        Spec = new KafkaBackupSpec { ClusterRef = Reference, Interval = "5s" },
    };

    private readonly BackupFolder _folder = new();
    private SecuredKafka? _kafka;
    private SourceKafka? _source;
    private string _clusterId = "";

    private SecuredKafka Kafka => _kafka!;

    private SourceKafka Source => _source!;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        if (_kafka is not null)
            await _kafka.DisposeAsync();
    }

    public void Dispose()
    {
        _source?.Dispose();
        _folder.Dispose();
    }

    [SkippableTheory]
    [Trait("Category", "Soak")]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    public async Task Backup_and_restore_need_only_the_permissions_of_one_team(string version)
    {
        await StartAsync(version);
        var cluster = ClusterOn(SecuredListener.ScramSha512);
        var secret = SecretFor(SecuredListener.ScramSha512);
        await using var pod = new RenderedBackupPod(_folder.Location);

        await pod.StartAsync(Backup, cluster, new Dictionary<string, string>(secret) { ["password"] = "outdated" });
        var fault = (await pod.Process.WaitForAsync(report => report.Fault is not null)).Fault!;
        Assert.Contains("authentication", fault.Message, StringComparison.OrdinalIgnoreCase);
        pod.UpdateSecret(secret);
        var backup = await pod.Process.CheckpointAsync();
        Assert.Equal(["acls", "quotas"], backup.Unreadable);
        Assert.Equal((1, BackupReasons.TopicsHidden), (backup.Topics, Assert.Single(backup.Warnings).Reason));

        var own = new NameSelection { Include = ["billing.*"] };
        await pod.StartAsync(Backup with { Spec = Backup.Spec with { Topics = own } }, cluster, secret);
        backup = await pod.Process.CheckpointAsync();
        Assert.Equal((1, 0), (backup.Topics, backup.Warnings.Count));

        await pod.StartAsync(RestoreTo("billing.copy"), cluster, secret);
        var restore = await WaitForEndAsync(pod);
        Assert.Null(restore.Fault);
        Assert.Equal(
            (2L, 1, false),
            (restore.Restore!.RestoredRecords, restore.Restore.Groups, restore.Restore.IsFenced)
        );
        Assert.Equal(Source.Consume(Topic), Source.Consume("billing.copy"));
        Assert.DoesNotContain(secret["password"], pod.Process.Log, StringComparison.Ordinal);
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Pods_write_nothing_that_the_cluster_does_not_allow()
    {
        await StartAsync("4.3.1");
        var cluster = ClusterOn(SecuredListener.ScramSha512);
        var observed = cluster with { Spec = cluster.Spec with { Mode = ManagementMode.Observe } };
        var secret = SecretFor(SecuredListener.ScramSha512);
        await using var pod = new RenderedBackupPod(_folder.Location);
        await pod.StartAsync(Backup, observed, secret);
        await pod.Process.CheckpointAsync();

        // A drill would start immediately, because the backup has a checkpoint.
        await pod.StartAsync(WithDrill(), observed, secret);
        await pod.Process.WaitForAsync(report => report.Backup?.Recent.Count >= 4);
        Assert.Null((await pod.Process.SyncAsync()).Backup!.LastDrill);

        await pod.StartAsync(RestoreTo("billing.copy"), observed, secret);
        var waiting = await pod.Process.WaitForAsync(report => report.Fault is not null);
        Assert.Equal(
            (BackupReasons.ObserveOnly, RestorePhase.Pending),
            (waiting.Fault!.Reason, waiting.Restore!.Phase)
        );
        var canceled = await WaitForEndAsync(pod, new SyncRequest { Cancel = true });
        Assert.Equal(BackupReasons.RestoreCanceled, canceled.Fault?.Reason);

        await pod.StartAsync(RestoreTo("search.copy"), cluster, secret);
        Assert.Equal(BackupReasons.NotOwned, (await WaitForEndAsync(pod)).Fault?.Reason);

        var withAcls = RestoreTo("billing.copy");
        await pod.StartAsync(withAcls with { Spec = withAcls.Spec with { Acls = true } }, cluster, secret);
        Assert.Contains("has no acls", (await WaitForEndAsync(pod)).Fault?.Message, StringComparison.Ordinal);

        await pod.StartAsync(
            RestoreTo("billing.copy"),
            cluster with
            {
                Spec = cluster.Spec with { ClusterId = "other" },
            },
            secret
        );
        var mismatch = await pod.Process.WaitForAsync(report => report.Fault is not null);
        Assert.Contains("is pinned to other", mismatch.Fault!.Message, StringComparison.Ordinal);

        var topics = (await Source.Client.DescribeAsync(topics: null, default)).Topics.Values;
        Assert.Equal(
            [Topic, "search.queries"],
            topics.Where(topic => !topic.IsInternal).Select(topic => topic.Name).Order(StringComparer.Ordinal)
        );
    }

    [SkippableTheory]
    [Trait("Category", "Soak")]
    [InlineData("3.9.2")]
    [InlineData("4.3.1")]
    public async Task Backup_and_drill_work_with_each_authentication_type(string version)
    {
        await StartAsync(version);
        foreach (var listener in Enum.GetValues<SecuredListener>().Where(listener => listener != SecuredListener.Tls))
        {
            await GrantAsync(listener, ResourceType.Topic, "billing.", AclOperation.Read, AclOperation.DescribeConfigs);
            await GrantAsync(
                listener,
                ResourceType.Topic,
                DrillSettings.TopicPrefix,
                [
                    AclOperation.Create,
                    AclOperation.Write,
                    AclOperation.Read,
                    AclOperation.DescribeConfigs,
                    AclOperation.Delete,
                ]
            );
            using var folder = new BackupFolder();
            await using var pod = new RenderedBackupPod(folder.Location);
            await pod.StartAsync(WithDrill(), ClusterOn(listener), SecretFor(listener));
            await pod.Process.CheckpointAsync();
            await pod.StartAsync(WithDrill(), ClusterOn(listener), SecretFor(listener));

            var drill = (await pod.Process.WaitForAsync(report => report.Backup?.LastDrill is not null))
                .Backup!
                .LastDrill!;

            Assert.Equal((listener, null, 2L), (listener, drill.Fault, drill.Records));
        }
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Pods_with_an_outdated_job_follow_the_limits_that_the_worker_sends()
    {
        await StartAsync("4.3.1");
        var cluster = ClusterOn(SecuredListener.ScramSha512);
        var secret = SecretFor(SecuredListener.ScramSha512);
        var withoutGroups = new ExternalTarget
        {
            Resource = "ExternalKafkaCluster legacy",
            Connection = cluster.Spec.Connection,
            SecretsFolder = "",
            ClusterId = _clusterId,
            OwnedGroups = new NameSelection { Exclude = ["*"] },
        };
        var observe = new SyncRequest { External = withoutGroups with { IsReadOnly = true } };
        await Source.ProduceAsync(Topic, 0, [.. Enumerable.Range(0, 500).Select(_ => Guid.NewGuid().ToString())]);
        await using var pod = new RenderedBackupPod(_folder.Location);
        await pod.StartAsync(Backup, cluster, secret);
        await pod.Process.CheckpointAsync();

        await pod.StartAsync(WithDrill(), cluster, secret);
        var backup = await pod.Process.WaitForAsync(report => report.Backup?.Recent.Count >= 4, observe);
        Assert.Null(backup.Backup!.LastDrill);
        await pod.Process.WaitForAsync(
            report => report.Backup?.LastDrill is not null,
            new() { External = withoutGroups }
        );

        var restore = RestoreTo("billing.copy");
        var slow = restore.Spec with { MaxBytesPerSecond = Quantity.Parse("1Ki") };
        await pod.StartAsync(restore with { Spec = slow }, cluster, secret);
        await pod.Process.WaitForAsync(report => report.Restore?.Phase == RestorePhase.Restoring);
        var paused = new SyncRequest { External = withoutGroups, Pause = "this resource is suspended" };
        await pod.Process.WaitForAsync(report => report.Fault?.Reason == BackupReasons.Paused, paused);
        await pod.Process.WaitForAsync(report => report.Fault?.Reason == BackupReasons.ObserveOnly, observe);

        var resumed = await WaitForEndAsync(pod, new SyncRequest { External = withoutGroups });
        Assert.Equal((null, 0), (resumed.Fault, resumed.Restore!.Groups));
        Assert.Equal(Source.Consume(Topic), Source.Consume("billing.copy"));
    }

    private static KafkaBackup WithDrill() =>
        Backup with
        {
            Spec = Backup.Spec with { Drill = new BackupDrill { Interval = "1d" } },
        };

    private static KafkaRestore RestoreTo(string topic) =>
        new()
        {
            Metadata = new ResourceMetadata { Name = "undo", Namespace = "streaming" },
            Spec = new KafkaRestoreSpec { ClusterRef = Reference, Rename = [new() { From = Topic, To = topic }] },
        };

    private static Task<JobReport> WaitForEndAsync(RenderedBackupPod pod, SyncRequest? request = null) =>
        pod.Process.WaitForAsync(
            report => report.Restore?.Phase is RestorePhase.Completed or RestorePhase.Failed,
            request
        );

    private Dictionary<string, string> SecretFor(SecuredListener listener) =>
        new(Kafka.SecretData(listener, SecuredKafka.Limited), StringComparer.Ordinal);

    private ExternalKafkaCluster ClusterOn(SecuredListener listener) =>
        new()
        {
            Metadata = new ResourceMetadata { Name = "legacy", Namespace = "streaming" },
            Spec = new ExternalKafkaClusterSpec
            {
                Connection = Kafka.Spec(listener, "legacy-client"),
                Mode = ManagementMode.Manage,
                Ownership = new OwnedNames { TopicPrefixes = ["billing.", DrillSettings.TopicPrefix] },
            },
            Status = new ExternalKafkaClusterStatus { ClusterId = _clusterId },
        };

    private async Task StartAsync(string version)
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason(version);
        Skip.If(skipReason is not null, skipReason);
        _kafka = await SecuredKafka.StartAsync(version);
        _source = new SourceKafka(_kafka.Broker.BootstrapServers);
        _clusterId = (await Source.Client.DescribeAsync([], default)).ClusterId;
        await GrantAsync(
            SecuredListener.ScramSha512,
            ResourceType.Topic,
            "billing.",
            [
                AclOperation.Create,
                AclOperation.Write,
                AclOperation.Read,
                AclOperation.Alter,
                AclOperation.DescribeConfigs,
                AclOperation.AlterConfigs,
            ]
        );
        await GrantAsync(SecuredListener.ScramSha512, ResourceType.Group, "billing.", AclOperation.Read);
        await Source.CreateTopicAsync(Topic);
        await Source.CreateTopicAsync("search.queries");
        await Source.ProduceAsync(Topic, 0, "a", "b");
        await Source.CommitAsync(Group, Topic, 0, 1);
    }

    private Task GrantAsync(
        SecuredListener listener,
        ResourceType type,
        string prefix,
        params AclOperation[] operations
    ) =>
        Source.Admin.CreateAclsAsync(
            operations.Select(operation => new AclBinding
            {
                Pattern = new ResourcePattern
                {
                    Type = type,
                    Name = prefix,
                    ResourcePatternType = ResourcePatternType.Prefixed,
                },
                Entry = new AccessControlEntry
                {
                    Principal = Kafka.PrincipalOf(listener, SecuredKafka.Limited),
                    Host = "*",
                    Operation = operation,
                    PermissionType = AclPermissionType.Allow,
                },
            })
        );
}

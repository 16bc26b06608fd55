using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Simulation.Backups;

/// <summary>
/// Tests a tenant's topic and its deletion policy with the real reconciler and worker, a backup, and no webhook.
/// </summary>
public sealed class TenantTopicTests
{
    private const string Grant = "  tenants: [{namespaces: [shop], topicPrefixes: [orders.]}]\n";

    private const string TopicYaml = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: orders.v1, namespace: shop}
        spec: {clusterRef: {name: orders, namespace: streaming}, partitions: 1, deletionPolicy: Delete}

        """;

    private static readonly ResourceKey Cluster = ResourceKey.Of("KafkaCluster", "streaming", "orders");
    private static readonly ResourceKey Topic = ResourceKey.Of("KafkaTopic", "shop", "orders.v1");

    private static readonly string ClusterYaml = new ClusterManifest(
        "orders",
        Controllers: 0,
        Brokers: 1,
        "4.2.1",
        ImmutableSortedDictionary<string, string>.Empty
    ).ToYaml();

    private readonly BackupPlatform _platform = new();

    [Fact]
    public void Deletion_with_kubectl_follows_a_final_checkpoint_and_is_audited() =>
        Run(async () =>
        {
            await ApplyAsync();
            _platform.BackupPod.IsUnreachable = true;

            await DeleteAsync(Topic);
            Assert.True(await IsInKafkaAsync());
            _platform.BackupPod.IsUnreachable = false;
            await _platform.WaitAsync(seconds: 10);

            Assert.False(await IsInKafkaAsync());
            Assert.Null(await _platform.FindAsync(Topic));
            var request = Assert.Single(Deletions);
            Assert.Equal("kubectl", request.Cause.Kind);
            var steps = _platform
                .Events.OfType<PlatformEvent.ChangeApplied>()
                .Single(applied => applied.ChangeId == request.ChangeId)
                .Effects;
            Assert.StartsWith("take a final checkpoint of KafkaBackup/streaming/orders", steps[0]);
            Assert.Equal("delete topic orders.v1 and its records", steps[1]);
        });

    [Fact]
    public void Pruning_deletes_the_topic_once_and_removes_the_finalizer() =>
        Run(async () =>
        {
            await _platform.CommitAsync("topic.yaml", TopicYaml);
            Assert.True(await IsInKafkaAsync());

            await _platform.CommitAsync("topic.yaml", null);

            Assert.False(await IsInKafkaAsync());
            Assert.Null(await _platform.FindAsync(Topic));
            Assert.Equal("commit", Assert.Single(Deletions).Cause.Kind);
        });

    [Fact]
    public void Resource_that_Git_still_contains_is_recreated_after_its_deletion() =>
        Run(async () =>
        {
            await _platform.CommitAsync("topic.yaml", TopicYaml);
            var uid = (await _platform.FindAsync(Topic))!.Uid;

            await DeleteAsync(Topic);

            Assert.Single(Deletions);
            Assert.NotEqual(uid, (await _platform.FindAsync(Topic))!.Uid);
            Assert.True(await IsInKafkaAsync());
        });

    [Fact]
    public void Protected_topic_stays_until_its_protection_is_removed() =>
        Run(async () =>
        {
            await ApplyAsync(isProtected: true);

            await DeleteAsync(Topic);
            Assert.True(await IsInKafkaAsync());
            Assert.Equal("DeletionProtected", await BlockAsync());

            await ApplyAsync(isProtected: false);
            Assert.False(await IsInKafkaAsync());
            Assert.Null(await _platform.FindAsync(Topic));
        });

    [Fact]
    public void Changing_the_policy_to_Retain_releases_a_terminating_resource() =>
        Run(async () =>
        {
            await ApplyAsync(isProtected: true);
            await DeleteAsync(Topic);

            await ApplyAsync("Retain", isProtected: true);

            Assert.Null(await _platform.FindAsync(Topic));
            Assert.True(await IsInKafkaAsync());
        });

    [Fact]
    public void Resource_is_released_when_its_cluster_is_gone() =>
        Run(async () =>
        {
            await ApplyAsync(isProtected: true);
            await DeleteAsync(Topic);
            await _platform.CommitAsync("cluster.yaml", ClusterYaml);
            await _platform.CommitAsync("other.yaml", ClusterYaml.Replace("orders", "other", StringComparison.Ordinal));
            await _platform.CommitAsync("backup.yaml", null);

            await _platform.CommitAsync("cluster.yaml", null);
            await _platform.WaitAsync(minutes: 3);

            Assert.Null(await _platform.FindAsync(Cluster));
            Assert.Null(await _platform.FindAsync(Topic));
        });

    [Fact]
    public void Revoked_grant_is_reported_and_stops_the_deletion_in_Kafka() =>
        Run(async () =>
        {
            await ApplyAsync();
            foreach (var isGranted in new[] { false, true, false })
            {
                await _platform.CommitAsync("cluster.yaml", isGranted ? ClusterYaml + Grant : ClusterYaml);
                Assert.Equal(isGranted ? null : "NotGranted", await BlockAsync());
            }

            await DeleteAsync(Topic);

            Assert.Null(await _platform.FindAsync(Topic));
            Assert.True(await IsInKafkaAsync());
            Assert.Equal("leaveInKafka", Assert.Single(Deletions).Effects[0].Kind);
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Topic_over_the_limit_waits_until_a_retained_topic_is_deleted_and_is_not_drift() =>
        Run(async () =>
        {
            await _platform.CommitAsync("cluster.yaml", ClusterYaml + Grant.Replace("]}]", "], maxPartitions: 2}]"));
            var kafka = _platform.Environment.Kafka.For(Cluster);
            await kafka.CreateTopicAsync("orders.v0", 2, 1, new Dictionary<string, string>(), default);

            await ApplyAsync();
            await _platform.WaitAsync(minutes: 20);
            Assert.False(await IsInKafkaAsync());
            Assert.Contains("NotGranted", (await _platform.FindAsync(Topic))!.At("status", "conditions").ToString());

            await kafka.DeleteTopicAsync("orders.v0", default);
            await _platform.WaitAsync(minutes: 10);
            Assert.True(await IsInKafkaAsync());
            Assert.Empty(_platform.Events.OfType<PlatformEvent.DriftDetected>());
        });

    [Fact]
    public void Restore_in_the_namespace_of_the_cluster_holds_the_topic_of_a_tenant() =>
        Run(async () =>
        {
            await _platform.CommitAsync("undo.yaml", BackupPlatform.RestoreYaml);

            await ApplyAsync();
            Assert.False(await IsInKafkaAsync());

            _platform.RestorePod.Update(_ => new JobReport
            {
                Restore = new RestoreReport { Phase = RestorePhase.Completed },
            });
            await _platform.WaitAsync(seconds: 30);
            Assert.True(await IsInKafkaAsync());
        });

    private IEnumerable<PlatformEvent.ChangeRequested> Deletions =>
        _platform
            .Events.OfType<PlatformEvent.ChangeRequested>()
            .Where(request => request.Resource == Topic && request.Operation == ChangeOperation.Delete);

    private void Run(Func<Task> scenario) =>
        _platform.Run(async () =>
        {
            await _platform.CommitAsync("cluster.yaml", ClusterYaml + Grant);
            await scenario();
        });

    private async Task ApplyAsync(string policy = "Delete", bool isProtected = false)
    {
        var protection = isProtected ? "true" : "false";
        await _platform.ApplyAsync(
            ResourceKinds.Topics,
            $$"""
            {"metadata": {"name": "orders.v1", "namespace": "shop"},
             "spec": {"clusterRef": {"name": "orders", "namespace": "streaming"}, "partitions": 1,
               "deletionPolicy": "{{policy}}", "deletionProtection": {{protection}} } }
            """
        );
        await _platform.WaitAsync(seconds: 30);
    }

    private async Task DeleteAsync(ResourceKey key)
    {
        await _platform.Environment.Kubernetes.DeleteAsync(ResourceKinds.ObjectOf(key), null, default);
        await _platform.WaitAsync(seconds: 30);
    }

    private async Task<string?> BlockAsync() => ReportedBlock.Of((await _platform.FindAsync(Topic))!)?.Reason.Code;

    private async Task<bool> IsInKafkaAsync() =>
        (await _platform.Environment.Kafka.For(Cluster).DescribeTopicsAsync(null, default)).ContainsKey(Topic.Name);
}

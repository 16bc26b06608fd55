using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Tests.Support.Histories;
using static GitOpsKafka.Tests.Simulation.Backups.BackupPlatform;

namespace GitOpsKafka.Tests.Simulation.Backups;

/// <summary>Tests the deletion of a topic and its undo, with the real reconciler and worker.</summary>
public sealed class UndoTests
{
    private const string Orders = "clusterRef: {name: orders}";
    private const string Waiting = "False WaitingForRestore: waiting for KafkaRestore/streaming/undo to complete";

    private static readonly ResourceKey Cluster = Key("KafkaCluster", "orders");
    private static readonly ResourceKey Topic = Key("KafkaTopic", "orders.v1");

    private static readonly ResourceKey[] Dependents =
    [
        Key("SchemaRegistry", "shop"),
        Key("Schema", "orders-value"),
        Key("KafkaConnect", "shop"),
        Key("KafkaConnector", "letters"),
    ];

    private static readonly string TopicYaml = Manifest(
        Topic,
        $"{Orders}, partitions: 1, replicationFactor: 1, config: {{retention.ms: 86400000}}"
    );

    private static readonly string DependentsYaml = string.Concat(
        Manifest(Dependents[0], $"{Orders}, replicas: 1"),
        Manifest(Dependents[1], """schemaRegistryRef: {name: shop}, schema: '{"type": "string"}'"""),
        Manifest(Dependents[2], $"{Orders}, replicas: 1, schemaRegistryRef: {{name: shop}}"),
        Manifest(
            Dependents[3],
            "connectRef: {name: shop}, class: FileStreamSource, config: {file: /a, topic: orders.v1}"
        )
    );

    private readonly BackupPlatform _platform = new();

    private IKafkaAdmin Kafka => _platform.Environment.Kafka.For(Cluster);

    [Theory]
    [InlineData("KafkaRestore")]
    [SoakData("KafkaTopic")]
    public void Resources_wait_for_the_restore_of_their_commit_whichever_event_is_late(string lateKind) =>
        _platform.Run(async () =>
        {
            _platform.Environment.LateKind = lateKind;
            await _platform.CommitAsync("undo.yaml", TopicYaml + DependentsYaml + RestoreYaml);
            Assert.Null(await _platform.FindAsync(lateKind == Topic.Kind ? Topic : RestoreKey));
            Assert.Null(await FindTopicAsync());
            _platform.Environment.LateKind = null;
            await _platform.WaitAsync(minutes: 1);
            await StartRestoringAsync();
            var requests = CountRequests();

            await _platform.WaitAsync(minutes: 12);

            foreach (var key in Dependents.Append(Topic))
                Assert.Equal(Waiting, await ReadyAsync(key));
            Assert.Equal("-1", (await FindTopicAsync())!.Config["retention.ms"]);
            Assert.Null(
                await _platform.FindAsync(new ObjectKey(ResourceType.StatefulSets, "streaming", "shop-registry"))
            );
            Assert.Null(
                await _platform.FindAsync(new ObjectKey(ResourceType.StatefulSets, "streaming", "shop-connect"))
            );
            Assert.Equal(requests, CountRequests());

            Report(RestorePhase.Completed);
            await _platform.WaitAsync(seconds: 10);
            Assert.StartsWith("True", await ReadyAsync(Topic));
            Assert.Equal("86400000", (await FindTopicAsync())!.Config["retention.ms"]);
            await _platform.WaitAsync(minutes: 1.5);
            foreach (var key in Dependents)
                Assert.StartsWith("True", await ReadyAsync(key));
            AssertNoDrift();
        });

    [Fact]
    public void Restore_applied_with_kubectl_holds_a_ready_topic_and_its_failure_holds_until_it_is_deleted() =>
        _platform.Run(async () =>
        {
            await _platform.CommitAsync("topic.yaml", TopicYaml);
            await _platform.ApplyAsync(
                ResourceKinds.Restores,
                """
                {"metadata": {"name": "undo", "namespace": "streaming"},
                 "spec": {"clusterRef": {"name": "orders"}, "backupRef": {"name": "orders"}}}
                """
            );
            await _platform.WaitAsync(seconds: 30);
            Assert.Equal(Waiting, await ReadyAsync(Topic));

            await Kafka.AlterTopicConfigAsync(Topic.Name, Config<string?>("-1"), default);
            Report(RestorePhase.Failed);
            await _platform.WaitAsync(minutes: 6);
            Assert.Contains("because it has failed", await ReadyAsync(Topic));
            Assert.Equal("-1", (await FindTopicAsync())!.Config["retention.ms"]);

            await _platform.Environment.Kubernetes.DeleteAsync(ResourceKinds.ObjectOf(RestoreKey), null, default);
            await _platform.WaitAsync(seconds: 15);
            Assert.StartsWith("True", await ReadyAsync(Topic));
            Assert.Equal("86400000", (await FindTopicAsync())!.Config["retention.ms"]);
            AssertNoDrift();
        });

    [Fact]
    public void Deletion_of_a_covered_topic_follows_a_final_checkpoint() =>
        _platform.Run(async () =>
        {
            await _platform.CommitAsync("topic.yaml", TopicYaml);
            _platform.BackupPod.IsUnreachable = true;

            await _platform.CommitAsync("topic.yaml", null);
            Assert.NotNull(await FindTopicAsync());
            Assert.StartsWith("Unknown WaitingForCheckpoint", await ReadyAsync(Topic));
            _platform.BackupPod.IsUnreachable = false;
            await _platform.WaitAsync(seconds: 3);

            Assert.Null(await FindTopicAsync());
            var steps = LastOutcome(Topic).Effects;
            Assert.StartsWith("take a final checkpoint of KafkaBackup/streaming/orders: checkpoint 1 at ", steps[0]);
            Assert.Equal("delete topic orders.v1 and its records", steps[1]);
            var request = _platform.Events.OfType<PlatformEvent.ChangeRequested>().Last();
            Assert.Equal("takeFinalCheckpoint", request.Effects[0].Kind);
        });

    [Theory]
    [InlineData("orders.v1", true)]
    [InlineData("payments.v1", false)]
    public void Open_transaction_delays_only_the_deletion_of_its_own_topic(string blocked, bool isDelayed) =>
        _platform.Run(async () =>
        {
            await _platform.CommitAsync("topic.yaml", TopicYaml);
            _platform.BackupPod.BlockedTopic = blocked;

            await _platform.CommitAsync("topic.yaml", null);
            await _platform.WaitAsync(seconds: 3);

            Assert.Equal(isDelayed, await FindTopicAsync() is not null);
        });

    [Fact]
    public void Failed_checkpoint_keeps_the_topic_until_the_backup_recovers() =>
        _platform.Run(async () =>
        {
            await BreakBackupAsync();

            await _platform.CommitAsync("topic.yaml", null);
            await _platform.WaitAsync(minutes: 30);

            Assert.NotNull(await FindTopicAsync());
            Assert.Matches(
                "^False FinalCheckpointFailed: .*the bucket is full.*topics.exclude",
                await ReadyAsync(Topic)
            );

            _platform.BackupPod.Update(report => report with { Fault = null });
            await _platform.WaitAsync(minutes: 6);

            Assert.Null(await FindTopicAsync());
            Assert.StartsWith($"take a final checkpoint of {BackupKey}", LastOutcome(Topic).Effects[0]);
        });

    [Theory]
    [InlineData("  topics: {exclude: [orders.v1]}\n", true)]
    [SoakData("  suspend: true\n", true)]
    [SoakData("  topics: {include: [payments.v1]}\n", false)]
    [InlineData(null, false)]
    public void Only_an_explicit_change_of_the_backup_gives_up_a_failed_checkpoint(string? spec, bool isDeleted) =>
        _platform.Run(async () =>
        {
            await BreakBackupAsync();

            _platform.PushAs("ann", "topic.yaml", null);
            await _platform.CommitAsync("backup.yaml", spec is null ? null : BackupYaml + spec);
            Assert.NotNull(await FindTopicAsync());
            await _platform.WaitAsync(minutes: 15);

            Assert.Equal(isDeleted, await FindTopicAsync() is null);
            Assert.NotNull(await _platform.FindAsync(BackupKey));
        });

    [Fact]
    public void Suspended_backup_does_not_delay_a_deletion_and_is_reported() =>
        _platform.Run(async () =>
        {
            await BreakBackupAsync();
            await _platform.CommitAsync("backup.yaml", BackupYaml + "  suspend: true\n");

            await _platform.CommitAsync("topic.yaml", null);

            Assert.Null(await FindTopicAsync());
            Assert.StartsWith(
                $"no final checkpoint of {BackupKey}, because it is suspended; records after checkpoint 1 at",
                LastOutcome(Topic).Effects[0]
            );
            var events = _platform.Environment.Kubernetes.Store.List(ResourceType.Events, null).Items;
            Assert.Single(events, item => item.At("reason")?.GetString() == "FinalCheckpointFailed");
        });

    [Fact]
    public void Backup_that_is_removed_with_its_topic_is_deleted_after_that_topic() =>
        _platform.Run(async () =>
        {
            await _platform.CommitAsync("topic.yaml", TopicYaml);

            _platform.PushAs("ann", "topic.yaml", null);
            await _platform.CommitAsync("backup.yaml", null);

            Assert.StartsWith($"take a final checkpoint of {BackupKey}", LastOutcome(Topic).Effects[0]);
            Assert.Null(await _platform.FindAsync(BackupKey));
        });

    [Fact]
    public void Revert_during_the_wait_for_a_checkpoint_keeps_the_topic() =>
        _platform.Run(async () =>
        {
            await _platform.CommitAsync("topic.yaml", TopicYaml);
            await Kafka.IncreasePartitionsAsync(Topic.Name, 2, default);
            await _platform.CommitAsync("topic.yaml", TopicYaml.Replace("partitions: 1, ", ""));
            _platform.BackupPod.IsUnreachable = true;
            await _platform.CommitAsync("topic.yaml", null);

            await _platform.CommitAsync("topic.yaml", TopicYaml.Replace("partitions: 1, ", ""));
            await _platform.WaitAsync(minutes: 2);

            Assert.Equal(2, (await FindTopicAsync())!.Partitions.Length);
            Assert.StartsWith("True", await ReadyAsync(Topic));
        });

    [Fact]
    public void Deletion_of_a_backup_follows_a_final_checkpoint() =>
        _platform.Run(async () =>
        {
            _platform.BackupPod.TakeCheckpoint();
            await _platform.WaitAsync(seconds: 5);

            await _platform.CommitAsync("backup.yaml", null);

            Assert.Null(await _platform.FindAsync(BackupKey));
            Assert.StartsWith(
                $"take a final checkpoint of {BackupKey}: checkpoint 2 at ",
                LastOutcome(BackupKey).Effects[0]
            );
        });

    private static ResourceKey Key(string kind, string name) => ResourceKey.Of(kind, "streaming", name);

    private static string Manifest(ResourceKey key, string spec) =>
        $"{PlatformManifests.Header(key.Kind, key.Name)}  {{{spec}}}\n---\n";

    private static ImmutableSortedDictionary<string, T> Config<T>(T retentionMs) =>
        ImmutableSortedDictionary.Create<string, T>(StringComparer.Ordinal).Add("retention.ms", retentionMs);

    private async Task BreakBackupAsync()
    {
        _platform.BackupPod.TakeCheckpoint();
        await _platform.CommitAsync("topic.yaml", TopicYaml);
        var fault = new JobFault(BackupReasons.StorageFull, "the bucket is full");
        _platform.BackupPod.Update(report => report with { Fault = fault });
    }

    /// <summary>Does what the pod of a restore does first: it creates the topic with retention disabled.</summary>
    private Task StartRestoringAsync()
    {
        Report(RestorePhase.Restoring);
        return Kafka.CreateTopicAsync(Topic.Name, 1, 1, Config("-1"), default);
    }

    private void Report(RestorePhase phase) =>
        _platform.RestorePod.Update(_ => new JobReport { Restore = new RestoreReport { Phase = phase } });

    private async Task<TopicView?> FindTopicAsync() =>
        (await Kafka.DescribeTopicsAsync(null, default)).GetValueOrDefault(Topic.Name);

    /// <summary>Returns the Ready condition as <c>STATUS REASON: MESSAGE</c>.</summary>
    private async Task<string> ReadyAsync(ResourceKey key)
    {
        var conditions = (await _platform.FindAsync(key))!.At("status", "conditions")!.Value.EnumerateArray();
        var ready = conditions.Single(condition => condition.GetProperty("type").ValueEquals("Ready"));
        return $"{ready.GetProperty("status")} {ready.GetProperty("reason")}: {ready.GetProperty("message")}";
    }

    private int CountRequests() => _platform.Events.OfType<PlatformEvent.ChangeRequested>().Count();

    private PlatformEvent.ChangeApplied LastOutcome(ResourceKey key) =>
        _platform.Events.OfType<PlatformEvent.ChangeApplied>().Last(applied => applied.Resource == key);

    private void AssertNoDrift() => Assert.Empty(_platform.Events.OfType<PlatformEvent.DriftDetected>());
}

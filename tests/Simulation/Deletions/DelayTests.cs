using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Tests.Simulation.Backups;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Simulation.Deletions;

/// <summary>Tests the deletion delay with the real reconciler and worker.</summary>
public sealed class DelayTests
{
    private const string Orders = "clusterRef: {name: orders}";

    private static readonly ResourceKey Cluster = Key("KafkaCluster", "orders");
    private static readonly ResourceKey Topic = Key("KafkaTopic", "orders.v1");
    private static readonly ResourceKey Registry = Key("SchemaRegistry", "shop");
    private static readonly ResourceKey Schema = Key("Schema", "orders.v1-value");
    private static readonly ResourceKey Connect = Key("KafkaConnect", "shop");
    private static readonly ResourceKey Connector = Key("KafkaConnector", "letters");

    private static readonly string TopicYaml = Manifest(Topic, $"{Orders}, partitions: 1, replicationFactor: 1");

    private readonly BackupPlatform _platform = new();

    private SimulatedKafkaCluster Kafka => _platform.Environment.Kafka.Cluster(Cluster);

    private DateTimeOffset Now => _platform.Environment.Clock.GetUtcNow();

    [Fact]
    public void Topic_is_deleted_at_its_deadline_despite_a_worker_restart_and_a_rejected_commit() =>
        Run(async () =>
        {
            Kafka.SetTraffic(Topic.Name, recordsPerSecond: 5, since: Now);
            Kafka.SetGroup(new SimulatedGroup("billing", [Topic.Name]));
            var removedAt = Now;
            await _platform.CommitAsync("topic.yaml", null);
            var deadline = await DeadlineAsync(Topic);

            Assert.InRange(deadline - removedAt, TimeSpan.FromMinutes(8), TimeSpan.FromMinutes(8.5));
            Assert.StartsWith(
                $"the topic will be deleted at {DeletionDelays.Format(deadline)}; groups that read it: \"billing\"; "
                    + "it has records from the last hour; to keep it",
                (await BlockAsync(Topic))!.Explanation,
                StringComparison.Ordinal
            );

            _platform.KillWorker();
            await _platform.WaitAsync(minutes: 2);
            _platform.PushInvalid();
            await _platform.WaitAsync(minutes: 2);
            var rejected = (await BlockAsync(Topic))!;
            Assert.Equal("RevisionRejected", rejected.Code);
            Assert.Contains(DeletionDelays.Format(deadline), rejected.Explanation, StringComparison.Ordinal);
            await _platform.CommitAsync("topic.yaml", null);
            Assert.Equal(deadline, await DeadlineAsync(Topic));

            await _platform.WaitAsync(seconds: (deadline - Now).TotalSeconds - 1);
            Assert.NotNull(Kafka.Topics.Find(Topic.Name));
            await _platform.WaitAsync(seconds: 30);

            Assert.Null(Kafka.Topics.Find(Topic.Name));
            var applied = _platform
                .Events.OfType<PlatformEvent.ChangeApplied>()
                .Last(change => change.Resource == Topic);
            Assert.Contains("final checkpoint", applied.Effects[0], StringComparison.Ordinal);
        });

    [Fact]
    public void Revert_keeps_the_topic_and_a_second_removal_gets_a_whole_delay() =>
        Run(async () =>
        {
            var topic = Kafka.Topics.Find(Topic.Name);
            await _platform.CommitAsync("topic.yaml", null);
            await AnnotateAsync(Topic, DeletionDelays.Format(Now.AddMinutes(4)));
            _platform.KillWorker();

            await _platform.CommitAsync("topic.yaml", TopicYaml);
            await _platform.WaitAsync(minutes: 8);

            Assert.Null(await BlockAsync(Topic));
            Assert.Null((await _platform.FindAsync(Topic))!.Annotation(MetadataKeys.DeleteAt));
            await _platform.CommitAsync("topic.yaml", null);
            Assert.InRange(await DeadlineAsync(Topic) - Now, TimeSpan.FromMinutes(6), TimeSpan.FromMinutes(8));
            Assert.Same(topic, Kafka.Topics.Find(Topic.Name));
        });

    [Fact]
    public void Only_an_approval_ends_the_delay_early() =>
        Run(async () =>
        {
            await AnnotateAsync(Topic, "now");
            await _platform.CommitAsync("topic.yaml", null);
            Assert.True(await DeadlineAsync(Topic) > Now);

            await AnnotateAsync(Topic, "2020-01-01");
            await _platform.WaitAsync(minutes: 1);
            await AnnotateAsync(Topic, DeletionDelays.Format(Now.AddYears(-1)));
            await _platform.WaitAsync(minutes: 7);
            Assert.Contains("is not a time", (await BlockAsync(Topic))!.Explanation, StringComparison.Ordinal);
            Assert.NotNull(Kafka.Topics.Find(Topic.Name));

            await AnnotateAsync(Topic, "delete now until 2099-01-01", MetadataKeys.Approve);
            await _platform.WaitAsync(seconds: 30);
            Assert.Null(Kafka.Topics.Find(Topic.Name));
        });

    [Fact]
    public void Commit_that_also_removes_the_delay_does_not_shorten_it() =>
        Run(async () =>
        {
            _platform.Environment.LateKind = Topic.Kind;
            _platform.PushAs("ann", "topic.yaml", null);
            await _platform.CommitAsync("cluster.yaml", ClusterYaml(delay: null));
            _platform.Environment.LateKind = null;
            await _platform.WaitAsync(minutes: 4);

            Assert.Null((await _platform.FindAsync(Cluster))!.At("spec", "deletionDelay"));
            Assert.NotNull(Kafka.Topics.Find(Topic.Name));
            await _platform.WaitAsync(minutes: 5);
            Assert.Null(Kafka.Topics.Find(Topic.Name));
        });

    [Fact]
    public void Delayed_deletions_of_two_commits_do_not_add_up_to_the_limit() =>
        Run(async () =>
        {
            string[] files = ["first", "second"];
            foreach (var file in files)
            {
                var topics = Enumerable.Range(0, 6).Select(index => Key(Topic.Kind, $"{file}.v{index}"));
                await _platform.CommitAsync($"{file}.yaml", string.Concat(topics.Select(key => Manifest(key, Orders))));
            }

            foreach (var file in files)
                await _platform.CommitAsync($"{file}.yaml", null);
            await _platform.WaitAsync(minutes: 8);

            Assert.Null(Kafka.Topics.Find("first.v0"));
            Assert.Null(Kafka.Topics.Find("second.v5"));
        });

    [Fact]
    public void Deadline_that_no_worker_set_does_not_lift_the_limit() =>
        Run(async () =>
        {
            var topics = Enumerable.Range(0, 11).Select(index => Key(Topic.Kind, $"carts.v{index}")).ToList();
            await _platform.CommitAsync("carts.yaml", string.Concat(topics.Select(key => Manifest(key, Orders))));
            await _platform.CommitAsync("carts.yaml", null);
            _platform.Environment.Kubernetes.UseAdmission(null);

            await AnnotateAsync(topics[0], "now");
            await _platform.WaitAsync(minutes: 2);

            Assert.NotNull(Kafka.Topics.Find(topics[0].Name));
            Assert.Equal("TooManyDeletes", (await BlockAsync(topics[0]))?.Code);
        });

    [Fact]
    public void Removed_cluster_keeps_everything_until_the_delay_is_over() =>
        Run(async () =>
        {
            await _platform.CommitAsync(
                "shop.yaml",
                Manifest(Registry, $"{Orders}, replicas: 1")
                    + Manifest(Schema, """schemaRegistryRef: {name: shop}, schema: '{"type": "string"}'""")
                    + Manifest(Connect, $"{Orders}, replicas: 1")
                    + Manifest(
                        Connector,
                        "connectRef: {name: shop}, class: FileStreamSource, config: {file: /a, topic: orders.v1}"
                    )
            );
            await _platform.WaitAsync(minutes: 2);
            foreach (var file in new[] { "shop.yaml", "topic.yaml", "backup.yaml", "cluster.yaml" })
                _platform.PushAs("ann", file, null);
            await _platform.CommitAsync(
                "other.yaml",
                ClusterYaml(delay: null).Replace("orders", "other", StringComparison.Ordinal)
            );
            await _platform.WaitAsync(minutes: 5);

            ResourceKey[] delayed = [Topic, Schema, Connector];
            ResourceKey[] held = [Cluster, Registry, Connect, BackupPlatform.BackupKey];
            foreach (var key in delayed.Concat(held))
                Assert.Equal(
                    held.Contains(key) ? "DelayedDeletionPending" : "DeletionDelayed",
                    (await BlockAsync(key))?.Code
                );
            Assert.Contains(
                "for its topic orders.v1",
                (await BlockAsync(Schema))!.Explanation,
                StringComparison.Ordinal
            );
            Assert.Single(await _platform.Environment.Connects.Group(Connect).DescribeConnectorsAsync(default));

            await _platform.WaitAsync(minutes: 5);

            foreach (var key in delayed.Concat(held))
                Assert.Null(await _platform.FindAsync(key));
        });

    [Fact]
    public void Backup_keeps_covering_the_topic_until_its_deletion() =>
        Run(async () =>
        {
            _platform.PushAs("ann", "topic.yaml", null);
            await _platform.CommitAsync("backup.yaml", BackupPlatform.BackupYaml + "  topics: {include: [other]}\n");
            _platform.PushInvalid();
            await _platform.WaitAsync(seconds: 30);
            await _platform.CommitAsync("topic.yaml", null);
            Assert.Equal("DelayedDeletionPending", (await BlockAsync(BackupPlatform.BackupKey))?.Code);

            await _platform.WaitAsync(minutes: 8);

            Assert.Null(Kafka.Topics.Find(Topic.Name));
            Assert.NotNull((await _platform.FindAsync(BackupPlatform.BackupKey))!.At("spec", "topics", "include"));
        });

    [Fact]
    public void Revert_of_a_suspended_topic_stops_a_deletion_that_waits_for_its_checkpoint() =>
        Run(async () =>
        {
            await _platform.CommitAsync("cluster.yaml", ClusterYaml(delay: null));
            _platform.BackupPod.IsUnreachable = true;
            _platform.PushAs("ann", "topic.yaml", null);
            _platform.TriggerReconcile();
            await _platform.WaitAsync(seconds: 5);

            await AnnotateAsync(Topic, "true", MetadataKeys.Suspend);
            await _platform.CommitAsync("topic.yaml", TopicYaml);
            _platform.BackupPod.IsUnreachable = false;
            await _platform.WaitAsync(minutes: 3);

            Assert.NotNull(Kafka.Topics.Find(Topic.Name));
        });

    [Theory]
    [InlineData(0, "")]
    [InlineData(3, "")]
    [InlineData(0, "deletionPolicy: Delete")]
    public void Topic_that_was_recreated_during_the_delay_is_kept(int minutesWithout, string policy) =>
        Run(async () =>
        {
            await _platform.CommitAsync("topic.yaml", Manifest(Topic, $"{Orders}, partitions: 1, {policy}"));
            await _platform.CommitAsync("topic.yaml", null);
            Kafka.Topics.Delete(Topic.Name);
            await _platform.WaitAsync(minutes: minutesWithout);
            var recreated = Kafka.Topics.Create(Topic.Name, 1, 1, ImmutableDictionary<string, string>.Empty);
            _platform.KillWorker();

            await _platform.WaitAsync(minutes: 9);

            Assert.Same(recreated, Kafka.Topics.Find(Topic.Name));
            Assert.Null(await _platform.FindAsync(Topic));
        });

    [Theory]
    [InlineData(null)]
    [InlineData("2m")]
    public void Deadline_survives_the_loss_of_all_conditions(string? laterDelay) =>
        Run(async () =>
        {
            await _platform.CommitAsync("topic.yaml", null);
            var deadline = await DeadlineAsync(Topic);
            await _platform.CommitAsync("cluster.yaml", ClusterYaml(laterDelay));

            while (Now < deadline.AddSeconds(-30))
            {
                await ClearConditionsAsync(Topic);
                await _platform.WaitAsync(seconds: 25);
                Assert.NotNull(Kafka.Topics.Find(Topic.Name));
            }

            await _platform.WaitAsync(minutes: 1);
            Assert.Null(Kafka.Topics.Find(Topic.Name));
        });

    [Fact]
    public void Revert_ends_a_delay_whose_condition_is_lost() =>
        Run(async () =>
        {
            await _platform.CommitAsync("topic.yaml", null);
            await ClearConditionsAsync(Topic);
            await _platform.CommitAsync("topic.yaml", TopicYaml);
            await _platform.WaitAsync(minutes: 8);
            Assert.Null((await _platform.FindAsync(Topic))!.Annotation(MetadataKeys.DeleteAt));

            await _platform.CommitAsync("topic.yaml", null);
            await _platform.WaitAsync(minutes: 5);

            Assert.NotNull(Kafka.Topics.Find(Topic.Name));
        });

    [Fact]
    public void Removal_of_a_successor_does_not_inherit_the_deadline_of_a_suspended_resource() =>
        Run(async () =>
        {
            var successor = Manifest(Key(Topic.Kind, "renamed"), $"{Orders}, topicName: {Topic.Name}");
            await _platform.CommitAsync("topic.yaml", null);
            await AnnotateAsync(Topic, "true", MetadataKeys.Suspend);
            await _platform.WaitAsync(minutes: 1);
            _platform.Environment.Kubernetes.UseAdmission(null);
            await _platform.CommitAsync("renamed.yaml", successor);
            await _platform.WaitAsync(minutes: 8);

            await _platform.CommitAsync("renamed.yaml", null);
            await AnnotateAsync(Topic, "false", MetadataKeys.Suspend);
            await _platform.WaitAsync(minutes: 5);

            Assert.NotNull(Kafka.Topics.Find(Topic.Name));
            await _platform.WaitAsync(minutes: 5);
            Assert.Null(Kafka.Topics.Find(Topic.Name));
        });

    private Task<KubeObject> ClearConditionsAsync(ResourceKey key) =>
        _platform.Environment.Kubernetes.ClearConditionsAsync(ResourceKinds.ObjectOf(key), default);

    private static ResourceKey Key(string kind, string name) => ResourceKey.Of(kind, "streaming", name);

    private static string ClusterYaml(string? delay) =>
        new ClusterManifest("orders", 0, 1, "4.2.1", ImmutableSortedDictionary<string, string>.Empty).ToYaml()
        + (delay is null ? "" : $"  deletionDelay: {delay}\n");

    private static string Manifest(ResourceKey key, string spec) =>
        $$"""
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: {{key.Kind}}
            metadata: {name: {{key.Name}}, namespace: {{key.Namespace}} }
            spec: { {{spec}} }

            """;

    /// <summary>Runs a scenario on a cluster with a topic, a backup and a delay of 8 minutes.</summary>
    private void Run(Func<Task> scenario) =>
        _platform.Run(async () =>
        {
            var pod = new ObjectKey(ResourceType.Pods, "streaming", "orders-brokers-0");
            var uid = (await _platform.FindAsync(pod))!.Uid;
            _platform.PushAs("ann", "topic.yaml", TopicYaml);
            await _platform.CommitAsync("cluster.yaml", ClusterYaml("8m"));
            Assert.Equal(uid, (await _platform.FindAsync(pod))!.Uid);
            await scenario();
        });

    private async Task<BlockReason?> BlockAsync(ResourceKey key) =>
        ReportedBlock.Of((await _platform.FindAsync(key))!)?.Reason;

    private async Task<DateTimeOffset> DeadlineAsync(ResourceKey key) =>
        DeletionDelays.DeadlineOf((await _platform.FindAsync(key))!)!.Value;

    private Task<KubeObject> AnnotateAsync(ResourceKey key, string value, string name = MetadataKeys.DeleteAt)
    {
        var metadata = new JsonObject { ["annotations"] = new JsonObject { [name] = value } };
        var patch = new JsonObject { ["metadata"] = metadata };
        return _platform.Environment.Kubernetes.PatchAsync(ResourceKinds.ObjectOf(key), patch, "kubectl", default);
    }
}

using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Support.Backups;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Tests what <c>plan</c> says about the backups of deleted topics, and about new restores.</summary>
public sealed class PlanBackupTests : IDisposable
{
    private const string Covered =
        "covered by KafkaBackup/streaming/orders up to checkpoint 42 at 2026-03-01T12:00:00Z";

    private const string SecretAccessKey = "hunter2-hunter2";

    private static readonly DesiredResource Undo = HoldTests.Restore(""" "topics":{"include":["orders.v1"]} """);

    private readonly CliHarness _harness = new();
    private readonly World _live = new World().Has(World.Cluster()).HasNodesOf(World.Cluster());
    private readonly MemoryObjectStore _store = new();
    private readonly List<(S3Location Location, string Secret)> _connections = [];

    public PlanBackupTests()
    {
        _harness.ObjectStore = (location, _) =>
        {
            _connections.Add((location.S3!, File.ReadAllText(location.S3!.SecretAccessKeyFile!)));
            return _store;
        };
        AddSecret(SampleBackup.KeyText);
    }

    public void Dispose() => _harness.Dispose();

    [Theory]
    [InlineData("\"interval\":\"1m\"", Covered + "\n")]
    [InlineData("\"retention\":\"30d\"", Covered + ", which is kept for 30d\n")]
    [InlineData(
        "\"suspend\":true",
        "not covered, because KafkaBackup/streaming/orders is suspended; it has the records only up to checkpoint 42"
    )]
    [InlineData("\"topics\":{\"exclude\":[\"orders.*\"]}", "not covered by any KafkaBackup\n")]
    public async Task Deletion_of_a_topic_says_whether_a_backup_covers_it(string spec, string coverage)
    {
        _live.Has(World.Topic()).Has(Backup(spec), WithCheckpoint);

        var result = await PlanAsync([World.Cluster(), Backup(spec)]);

        Assert.Contains($"  backup of topic orders.v1: {coverage}", result.Output, StringComparison.Ordinal);
        var takesCheckpoint = spec.Contains("interval") || spec.Contains("retention");
        Assert.Equal(takesCheckpoint, result.Output.Contains("1. take a final checkpoint of KafkaBackup/"));
    }

    [Theory]
    [InlineData("Ready", "StorageAccessDenied", false)]
    [InlineData("RecoveryPointHealthy", "CheckpointOverdue", false)]
    [InlineData("Ready", "UpdateRejected", true)]
    public async Task Backup_covers_a_topic_unless_it_has_stopped(string condition, string reason, bool isCovered)
    {
        _live
            .Has(World.Topic())
            .Has(Backup(), json =>
            {
                WithCheckpoint(json);
                json["status"]!["conditions"] = JsonNode.Parse(
                    $$"""[{"type":"{{condition}}","status":"False","reason":"{{reason}}","message":"stopped"}]"""
                );
            });

        var result = await PlanAsync([World.Cluster(), Backup()], "-o", "json");

        var coverage = ChangeOf(result, World.Topic()).GetProperty("backups")[0];
        Assert.Equal(isCovered, coverage.GetProperty("covered").GetBoolean());
        if (!isCovered)
            Assert.Equal(SampleBackup.Start, coverage.GetProperty("recoverableUntil").GetDateTimeOffset());
    }

    [Theory]
    [InlineData("\"topics\":{\"exclude\":[\"orders.v1\"]}", true)]
    [InlineData("\"suspend\":true", true)]
    [InlineData("\"topics\":{\"exclude\":[\"payments\"]}", false)]
    public async Task Backup_keeps_selecting_a_topic_until_the_same_commit_has_deleted_it(string spec, bool isBlocked)
    {
        _live.Has(World.Topic()).Has(Backup(), WithCheckpoint);

        var result = await PlanAsync([World.Cluster(), Backup(spec)]);

        Assert.Equal(isBlocked, result.Output.Contains("needs a final checkpoint", StringComparison.Ordinal));
        Assert.Contains("! delete KafkaTopic/streaming/orders.v1", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Topic_that_is_newer_than_the_last_checkpoint_is_not_covered_yet()
    {
        _live.Has(Backup(), WithCheckpoint);
        _live.Has(World.Topic(), json => json["metadata"]!["creationTimestamp"] = "2026-03-01T12:00:01Z");

        var result = await PlanAsync([World.Cluster(), Backup()], "-o", "json");

        var coverage = ChangeOf(result, World.Topic()).GetProperty("backups")[0];
        Assert.False(coverage.GetProperty("covered").GetBoolean());
        Assert.Equal("KafkaBackup/streaming/orders", coverage.GetProperty("backup").GetString());
    }

    [Fact]
    public async Task Deletion_of_a_cluster_lists_its_topics_and_those_without_a_manifest_if_Kafka_is_queried()
    {
        _live.Has(World.Topic()).Has(Backup("\"topics\":{\"include\":[\"orders.*\"]}"), WithCheckpoint);
        _live.HasTopic("orders.v1", 6).HasTopic("legacy", 1).HasTopic("__consumer_offsets", 1);
        _harness.Kafka.Topics[World.OrdersCluster] = _live.Observed.Topics[World.OrdersCluster];

        var text = await PlanAsync([]);
        var json = await PlanAsync([], "--with-kafka", "-o", "json");

        Assert.EndsWith(
            $"  backup of topic orders.v1: {Covered}\n"
                + "  backup of the topics without a manifest: unknown; add --with-kafka to list them\n",
            text.Output,
            StringComparison.Ordinal
        );
        var topics = ChangeOf(json, World.Cluster()).GetProperty("backups").EnumerateArray().ToList();
        Assert.Equal(
            ["legacy False", "orders.v1 True"],
            topics.Select(topic => $"{topic.GetProperty("topic")} {topic.GetProperty("covered")}")
        );
        Assert.Equal(SampleBackup.Start, topics[1].GetProperty("recoverableUntil").GetDateTimeOffset());
    }

    [Fact]
    public async Task New_restore_is_previewed_from_the_store_of_its_live_backup()
    {
        await WriteBackupAsync();
        _store.Before = (verb, _) =>
            verb is "read" or "list" ? Task.CompletedTask : throw new InvalidOperationException(verb);

        var text = await PlanUndoAsync();
        var restore = ChangeOf(await PlanUndoAsync("-o", "json"), Undo).GetProperty("restore");

        Assert.Matches(
            """
              restore: 1 topic, 30 records, [0-9.]+ \w+, 1 group, up to checkpoint 1 at 2026-03-01T12:00:00Z
                orders.v1: 2 partitions, 30 records, [0-9.]+ \w+, about 30 will expire
                groups: billing
            """,
            text.Output
        );
        Assert.Contains("warning: The target cluster was not checked", text.Output);
        Assert.Equal(30, restore.GetProperty("topics")[0].GetProperty("expiringRecords").GetInt32());
        Assert.Equal("billing", restore.GetProperty("groups")[0].GetString());
        Assert.Equal(SecretAccessKey, _connections[0].Secret);
        Assert.False(File.Exists(_connections[0].Location.SecretAccessKeyFile));
        Assert.DoesNotContain(SecretAccessKey, text.Output + text.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Restore_that_the_store_records_as_completed_would_write_nothing()
    {
        var backup = await WriteBackupAsync();
        var id = BackupJobs.RestoreSettingsOf((KafkaRestore)Undo.Value).Id;
        await new RestoreJournal(backup.Repository, id).WriteReportAsync(new RestoreReport(), default);

        Assert.Contains("restore: nothing, because it has already completed", (await PlanUndoAsync()).Output);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Credentials_go_to_a_server_that_only_a_manifest_names_only_on_request(bool editsBackup)
    {
        await WriteBackupAsync();
        _live.Has(Backup());
        var source = Source("https://other.example.com");
        var direct = World.Desired(
            Undo.Manifest.Json.GetRawText().Replace("\"backupRef\":{\"name\":\"orders\"}", source)
        );
        DesiredResource[] manifests = editsBackup
            ? [World.Cluster(), Backup(source: source), Undo]
            : [World.Cluster(), Backup(), direct];

        var untrusted = await PlanAsync(manifests);
        Assert.Contains("no credentials were sent", untrusted.Output, StringComparison.Ordinal);
        Assert.Empty(_connections);

        var trusted = await PlanAsync(manifests, "--trust-restore-storage");
        Assert.Contains("restore: 1 topic, 30 records", trusted.Output, StringComparison.Ordinal);
        Assert.Equal("https://other.example.com", Assert.Single(_connections).Location.Endpoint);
    }

    [Theory]
    [InlineData("key", "[EncryptionKeyInvalid]")]
    [InlineData("secret", "Secret/streaming/backup has no key key")]
    [InlineData("store", "the server is down [StorageUnavailable]")]
    public async Task Failed_preview_gives_the_reason_and_leaves_the_rest_of_the_plan(string fault, string reason)
    {
        await WriteBackupAsync();
        var healthy = await PlanUndoAsync();
        if (fault == "store")
            _store.Before = (_, _) => throw new BackupException(BackupReasons.StorageUnavailable, "the server is down");
        else
            AddSecret(fault == "key" ? Convert.ToBase64String(new byte[32]) : null);

        var result = await PlanUndoAsync();

        var parts = result.Output.Split("  restore: no preview: ");
        Assert.Equal(healthy.Output.Split("  restore: ")[0], parts[0]);
        Assert.Contains(reason, parts[1], StringComparison.Ordinal);
        Assert.Equal((healthy.Code, healthy.Error), (result.Code, result.Error));
    }

    private static string Source(string endpoint) =>
        $$"""
            "encryption":{"key":{"secretKeyRef":{"name":"backup","key":"key"} } },
            "storage":{"s3":{"bucket":"backups","endpoint":"{{endpoint}}","credentials":{
              "accessKeyId":{"secretKeyRef":{"name":"backup","key":"id"} },
              "secretAccessKey":{"secretKeyRef":{"name":"backup","key":"secret"} } } } }
            """;

    private static DesiredResource Backup(string spec = "\"interval\":\"1m\"", string? source = null) =>
        World.Manifest(
            "KafkaBackup",
            "orders",
            $$""" "clusterRef":{"name":"orders"}, {{source ?? Source("https://s3.example.com")}}, {{spec}} """
        );

    private static void WithCheckpoint(JsonObject json) =>
        json["status"]!["lastRecoverablePoint"] = JsonNode.Parse(
            """{"checkpoint":42,"time":"2026-03-01T12:00:00Z","hash":"4f2a"}"""
        );

    private static JsonElement ChangeOf(CliResult result, DesiredResource desired) =>
        JsonElement
            .Parse(result.Output)
            .GetProperty("changes")
            .EnumerateArray()
            .Single(change => change.GetProperty("resource").ValueEquals(desired.Key.ToString()));

    private void AddSecret(string? key)
    {
        var data = new JsonObject { ["id"] = Encode("reader"), ["secret"] = Encode(SecretAccessKey) };
        if (key is not null)
            data["key"] = Encode(key);
        var metadata = new JsonObject { ["name"] = "backup", ["namespace"] = "streaming" };
        _harness.Kubernetes.Add(
            KubeObject.Of(ResourceType.Secrets, new JsonObject { ["metadata"] = metadata, ["data"] = data })
        );

        static string Encode(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));
    }

    private async Task<SampleBackup> WriteBackupAsync()
    {
        var backup = await SampleBackup.CreateAsync(_store, isEncrypted: true);
        backup.CreateTopic("orders.v1", partitions: 2);
        backup.CreateTopic("payments");
        backup.Produce("orders.v1", 10);
        backup.Produce("orders.v1", 20, partition: 1);
        backup.Produce("payments", 5);
        await backup.CommitAsync(draft =>
            draft with
            {
                Groups = [new GroupState("billing", [new GroupOffset("orders.v1", 0, 4)])],
            }
        );
        return backup;
    }

    private Task<CliResult> PlanUndoAsync(params string[] options)
    {
        _live.Has(Backup());
        return PlanAsync([World.Cluster(), Backup(), World.Topic(), Undo], options);
    }

    private Task<CliResult> PlanAsync(DesiredResource[] manifests, params string[] options)
    {
        _harness.Kubernetes.Add(_live);
        _harness.Write(
            "platform/all.yaml",
            string.Concat(manifests.Select(desired => $"---\n{YamlText.Write(desired.Manifest.Json)}"))
        );
        return _harness.RunAsync(["plan", "platform", "--source", "platform", .. options]);
    }
}

using Confluent.Kafka;
using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Clients.Kafka.Protocol.Users;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;
using Microsoft.Extensions.Logging.Abstractions;
using static GitOpsKafka.Tests.Integration.Backups.RestoreScenario;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Tests the fence, and the restore of ACLs, quotas and schemas.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class RestoreAccessTests(SharedCaptureBrokers brokers)
{
    private const byte Topic = 2;
    private const byte Group = 3;
    private const byte Literal = 3;
    private const byte All = 2;
    private const byte Allow = 3;

    [SkippableFact]
    public async Task Fence_denies_a_permitted_client_until_the_restore_has_completed()
    {
        var broker = await brokers.GetAsync();
        var scenario = await CreateAsync(broker.Kafka);
        await scenario.BackUpOrdersAsync(10);
        var permission = AllowUser(Topic, scenario.Orders);
        await CreateAclsAsync(scenario, permission);
        Exception? denied = null;
        scenario.BeforeDownload(1, async () => denied = await Xunit.Record.ExceptionAsync(ProduceAsUserAsync));

        await scenario.RestoreAsync();
        await ProduceAsUserAsync();

        Assert.Equal(ErrorCode.TopicAuthorizationFailed, Assert.IsAssignableFrom<KafkaException>(denied).Error.Code);
        Assert.Equal((10, "live"), scenario.Kafka.Consume(scenario.Orders)[^1]);
        Assert.Equal([permission], await scenario.ReadAclsAsync(scenario.Orders));

        async Task ProduceAsUserAsync()
        {
            var properties = UserProperties(broker);
            properties["ssl.certificate.pem"] = properties["ssl.key.pem"] = broker.ClientPem;
            using var producer = scenario.Kafka.CreateProducer(
                new ProducerConfig(properties) { BootstrapServers = broker.SecureBootstrap, MessageTimeoutMs = 60_000 }
            );
            await SourceKafka.ProduceAsync(producer, scenario.Orders, 0, "live");
        }
    }

    [SkippableFact]
    public async Task Deny_ACL_of_a_user_stays_and_the_fence_of_an_abandoned_restore_does_not()
    {
        var scenario = await CreateAsync((await brokers.GetAsync()).Kafka);
        await scenario.BackUpOrdersAsync(20);
        var own = AclFence.AclsFor(scenario.Orders)[1];
        await CreateAclsAsync(scenario, own);
        scenario.BeforeDownload(2, () => RestoreRecordTests.CrashAfterAsync(scenario, records: 10));
        await scenario.FailAsync(BackupReasons.RestoreInvalid);
        await scenario.Kafka.DeleteTopicAsync(scenario.Orders);

        scenario.Settings = scenario.Settings with { Id = "second" };
        await scenario.RestoreAsync();

        Assert.Equal([own], await scenario.ReadAclsAsync(scenario.Orders));
    }

    [SkippableFact]
    public async Task Cancel_stops_the_restore_and_removes_the_fence_and_the_overlay()
    {
        var scenario = await CreateAsync((await brokers.GetAsync()).Kafka);
        await scenario.BackUpOrdersAsync(20);
        scenario.Settings = scenario.Settings with { MaxBytesPerSecond = 1 };
        using var runner = scenario.CreateRunner();
        var run = runner.RunAsync(default);
        await Eventually.TrueAsync(() => Task.FromResult(runner.Report.Restore!.RestoredRecords == 10), "ten records");

        await runner.CancelAsync(default);
        await run;

        Assert.Equal(BackupReasons.RestoreCanceled, runner.Report.Fault?.Reason);
        Assert.Equal((RestorePhase.Failed, false), (runner.Report.Restore!.Phase, runner.Report.Restore.IsFenced));
        Assert.Empty(await scenario.ReadAclsAsync(scenario.Orders));
        Assert.Empty(scenario.Store.Keys(ObjectKeys.Pins));
        await scenario.AssertConfigAsync(scenario.Orders, "retention.ms=-1");
        await scenario.FailAsync(BackupReasons.TargetNotEmpty);
        Assert.Equal(
            TopicIds.Format((await scenario.Kafka.FindTopicAsync(scenario.Orders))!.Id),
            Assert.Single(await RestoreJournal.ReadAbandonedTopicsAsync(scenario.Backup.Repository, default))
        );
    }

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    public async Task ACLs_and_quotas_are_restored_on_request_without_a_captured_fence(string version)
    {
        var scenario = await CreateAsync((await brokers.GetAsync(version)).Kafka);
        await scenario.BackUpOrdersAsync(10);
        var user = scenario.Name("user");
        LiveAcl[] acls = [AllowUser(Topic, scenario.Orders), AllowUser(Group, scenario.Billing)];
        var quota = new QuotaState(
            new Dictionary<string, string?> { ["user"] = user, ["client-id"] = null },
            new Dictionary<string, double> { ["producer_byte_rate"] = 1024 }
        );
        await scenario.RestoreAsync();
        var clusterId = (await scenario.Kafka.Client.DescribeAsync([], default)).ClusterId;
        await scenario.Backup.CommitAsync(checkpoint =>
            checkpoint with
            {
                ClusterId = clusterId,
                Time = TimeProvider.System.GetUtcNow(),
                Acls = [.. acls.Concat(AclFence.AclsFor(scenario.Orders)).Select(ToState)],
                Quotas = [quota],
            }
        );
        scenario.Settings = new() { Id = "plain", Rename = [new() { From = "orders-*", To = "plain-*" }] };

        await scenario.RestoreAsync();
        Assert.Empty(await scenario.ReadAclsAsync(scenario.Billing));
        Assert.Null(await FindQuotaAsync());

        var copy = scenario.Name("copy");
        scenario.Settings = new RestoreSettings
        {
            Id = "second",
            Rename = [new() { From = scenario.Orders, To = copy }],
            Acls = true,
            Quotas = true,
        };
        await scenario.RestoreAsync();

        Assert.Equal([AllowUser(Topic, copy)], await scenario.ReadAclsAsync(copy));
        Assert.Equal([acls[1]], await scenario.ReadAclsAsync(scenario.Billing));
        Assert.Empty(await scenario.ReadAclsAsync(scenario.Orders));
        var restored = await Eventually.GetAsync(FindQuotaAsync, "the quota");
        Assert.Equal(1024, restored.Limits["producer_byte_rate"]);
        Assert.Null(restored.Entity["client-id"]);

        async Task<LiveQuota?> FindQuotaAsync() =>
            (await scenario.Kafka.Client.DescribeQuotasAsync(default)).Find(live => live.Entity.Values.Contains(user));
    }

    [SkippableFact]
    public async Task Backed_up_deny_ACL_of_a_user_outlasts_the_identical_fence()
    {
        var scenario = await CreateAsync((await brokers.GetAsync()).Kafka);
        await scenario.BackUpOrdersAsync(10);
        var frozen = AclFence.AclsFor(scenario.Orders)[1];
        var clusterId = (await scenario.Kafka.Client.DescribeAsync([], default)).ClusterId;
        await scenario.Backup.CommitAsync(checkpoint =>
            checkpoint with
            {
                ClusterId = clusterId,
                Time = TimeProvider.System.GetUtcNow(),
                Acls = [ToState(frozen)],
            }
        );
        scenario.Settings = scenario.Settings with { Acls = true };

        await scenario.RestoreAsync();
        Assert.Equal([frozen], await scenario.ReadAclsAsync(scenario.Orders));

        // The ACL was once part of a fence, which must not make a later restore remove it.
        await scenario.Kafka.DeleteTopicAsync(scenario.Orders);
        scenario.Settings = new() { Id = "second" };
        await scenario.RestoreAsync();
        Assert.Equal([frozen], await scenario.ReadAclsAsync(scenario.Orders));
    }

    [SkippableFact]
    public async Task Superseded_restore_neither_resumes_nor_disturbs_its_successor()
    {
        var scenario = await CreateAsync((await brokers.GetAsync()).Kafka);
        await scenario.BackUpOrdersAsync(20);
        var first = scenario.Settings;
        scenario.BeforeDownload(1, () => RestoreRecordTests.CrashAfterAsync(scenario, records: 0));
        await scenario.FailAsync(BackupReasons.RestoreInvalid);
        scenario.Settings = first with { Id = "second" };
        scenario.BeforeDownload(2, () => RestoreRecordTests.CrashAfterAsync(scenario, records: 10));
        await scenario.FailAsync(BackupReasons.RestoreInvalid);

        scenario.Settings = first;
        Assert.Contains("has taken over", (await scenario.FailAsync(BackupReasons.RestoreInvalid)).Fault!.Message);
        using (var runner = scenario.CreateRunner())
            await runner.CancelAsync(deleteTopics: true, default);

        Assert.Equal(2, (await scenario.ReadAclsAsync(scenario.Orders)).Count);
        Assert.Contains("cleanup.policy=delete", await scenario.ReadConfigAsync(scenario.Orders));
        Assert.Equal(Sequence(10), scenario.Read(scenario.Orders));
        scenario.Settings = first with { Id = "second" };
        await scenario.RestoreAsync();
        Assert.Empty(await scenario.ReadAclsAsync(scenario.Orders));
    }

    [SkippableFact]
    public async Task Cancel_by_another_process_retries_the_store_and_stops_the_running_restore()
    {
        var scenario = await CreateAsync((await brokers.GetAsync()).Kafka);
        await scenario.BackUpOrdersAsync(20);
        scenario.Settings = scenario.Settings with { MaxBytesPerSecond = 1, Fence = false };
        using var running = scenario.CreateRunner();
        var run = running.RunAsync(default);
        await Eventually.TrueAsync(() => Task.FromResult(running.Report.Restore!.RestoredRecords == 10), "ten records");
        Assert.True(running.Report.Restore!.NeedsCleanup);
        var failed = new HashSet<string>();
        var outage = new BackupException(BackupReasons.StorageUnavailable, "The store is down.");
        scenario.Store.Before = (verb, key) =>
            key.Contains("/report") || key.Contains("/abandoned")
                ? failed.Add(verb + key)
                    ? Task.FromException(outage)
                    : Task.CompletedTask
                : Task.CompletedTask;

        using var pod = scenario.CreateRunner(isPod: true);
        await pod.CancelAsync(default);
        await run.WaitAsync(SourceKafka.Timeout);

        Assert.All([running, pod], runner => Assert.Equal(BackupReasons.RestoreCanceled, runner.Report.Fault?.Reason));
        Assert.All([running, pod], runner => Assert.False(runner.Report.Restore!.NeedsCleanup));
        Assert.Empty(scenario.Store.Keys(ObjectKeys.Pins));
        await scenario.AssertConfigAsync(scenario.Orders, "retention.ms=-1");
    }

    [SkippableFact]
    public async Task Topic_that_was_created_but_not_recorded_loses_the_overlay()
    {
        var scenario = await CreateAsync((await brokers.GetAsync()).Kafka);
        await scenario.BackUpOrdersAsync(10);
        scenario.Store.Before = (verb, key) =>
            verb == "write" && key.Contains("/progress/")
                ? Task.FromException(RestoreErrors.Invalid("The test has stopped the restore."))
                : Task.CompletedTask;

        await scenario.FailAsync(BackupReasons.RestoreInvalid);

        await scenario.AssertConfigAsync(scenario.Orders, "retention.ms=-1");
        Assert.Empty(await scenario.ReadAclsAsync(scenario.Orders));
    }

    [SkippableFact]
    public async Task Pod_waits_for_the_right_encryption_key()
    {
        var scenario = await CreateAsync((await brokers.GetAsync()).Kafka);
        await scenario.BackUpOrdersAsync(10);
        var attempts = 0;
        using var runner = new RestoreRunner(
            OpenAsync,
            scenario.Kafka.Client,
            scenario.Settings,
            TimeProvider.System,
            NullLogger.Instance
        );

        await runner.RunAsync(default);

        Assert.Equal(RestorePhase.Completed, runner.Report.Restore!.Phase);

        Task<BackupRepository> OpenAsync(CancellationToken cancellationToken) =>
            BackupRepository.OpenAsync(scenario.Store, ++attempts == 1 ? SampleBackup.Key : null, cancellationToken);
    }

    [SkippableFact]
    public async Task Schema_topic_is_restored_if_it_is_empty_and_otherwise_checked()
    {
        var scenario = await CreateAsync((await brokers.GetAsync()).Kafka);
        var schemas = scenario.Name("schemas");
        scenario.AddTopic(schemas, 1, "cleanup.policy=compact");
        scenario.Backup.Topics[schemas] = scenario.Backup.Topics[schemas] with { IsSchemaTopic = true };
        scenario.Backup.Add(schemas, 0, Schema(0, version: 1, id: 7, "\"string\""));
        await scenario.BackUpOrdersAsync(10);

        Assert.Equal(2, (await scenario.RestoreAsync()).Topics);
        Assert.Equal([Schema(0, version: 1, id: 7, "\"string\"")], scenario.Read(schemas));

        RestoreAs("same");
        Assert.Equal(1, (await scenario.RestoreAsync()).Topics);

        scenario.Backup.Add(schemas, 0, Schema(1, version: 1, id: 7, "\"long\""));
        await scenario.CommitAsync();
        RestoreAs("conflict");
        var report = await scenario.FailAsync(BackupReasons.SchemaConflict);

        Assert.StartsWith(
            "Schema ID 7 (version 1 of subject orders-value) means another schema",
            report.Fault!.Message
        );
        Assert.Single(scenario.Read(schemas));
        Assert.Null(await scenario.Kafka.FindTopicAsync(scenario.Name("conflict")));

        void RestoreAs(string name) =>
            scenario.Settings = new() { Id = name, Rename = [new() { From = "orders-*", To = $"{name}-*" }] };
    }

    [SkippableFact]
    public async Task Command_explains_the_fence_to_an_ordinary_user_and_can_start_over()
    {
        var broker = await brokers.GetAsync();
        using var folder = new TempFolder("restore-command");
        using var store = ObjectStores.Open(new() { Path = folder.CreateFolder("backup") }, TimeProvider.System);
        var scenario = await CreateAsync(broker.Kafka, store);
        await scenario.BackUpOrdersAsync(10);
        var properties = UserProperties(broker);
        properties["ssl.certificate.location"] = properties["ssl.key.location"] = folder.File("client.pem");
        File.WriteAllText(folder.File("client.pem"), broker.ClientPem);
        File.WriteAllLines(folder.File("client.properties"), properties.Select(pair => $"{pair.Key}={pair.Value}"));
        var cluster = AllowUser(4, "kafka-cluster");
        await CreateAclsAsync(scenario, cluster, AllowUser(Topic, scenario.Orders), AllowUser(Group, scenario.Billing));
        var target = $"--id undo --bootstrap-servers {broker.SecureBootstrap} --kafka-config client.properties";

        var preview = await RunAsync($"restore --dry-run {target}", 0);
        Assert.EndsWith("would restore 1 topic, 10 records (285 B), 1 group\n", preview.Error);
        Assert.Null(await scenario.Kafka.FindTopicAsync(scenario.Orders));

        var denied = await RunAsync($"restore {target}", 2);
        Assert.Contains("Connect as a super user, or pass --no-fence.", denied.Error);
        Assert.Contains("'gitopskafka backup cancel --id undo'", denied.Error);
        await RunAsync($"cancel --delete-topics {target}", 0);
        Assert.Single(await scenario.ReadAclsAsync(scenario.Orders));
        Assert.Null(await scenario.Kafka.FindTopicAsync(scenario.Orders));

        var restored = JsonElement.Parse((await RunAsync($"restore --no-fence -o json {target}", 0)).Output);
        Assert.Equal("completed", restored.GetProperty("restore").GetProperty("phase").GetString());
        Assert.Equal(Sequence(10), scenario.Read(scenario.Orders));
        Assert.Contains("already completed", (await RunAsync($"restore {target}", 0)).Error);
        Assert.StartsWith(
            $$"""{"topic":"{{scenario.Orders}}","targetTopic":"{{scenario.Orders}}","partition":0,"""
                + "\"sourceOffset\":0,\"targetOffset\":0,\"count\":10}",
            (await RunAsync("offsets --id undo", 0)).Output
        );
        await scenario.Kafka.Client.SendAnyAsync(AlterAclsMessage.Remove([cluster]), default);

        async Task<(string Output, string Error)> RunAsync(string line, int expectedCode)
        {
            using var output = new StringWriter();
            using var error = new StringWriter();
            var services = LiveServices.Create() with
            {
                Console = new CliConsole(output, error),
                WorkingDirectory = folder.Path,
            };
            var code = await CommandRunner.InvokeAsync(
                ["backup", .. line.Split(' '), "--from", "backup"],
                services,
                default
            );
            Assert.True(code == expectedCode, $"{line} exited with {code}: {error}");
            return (output.ToString(), error.ToString());
        }
    }

    private static LiveAcl AllowUser(byte resourceType, string name) =>
        new(resourceType, name, Literal, $"User:{CaptureBroker.User}", "*", All, Allow);

    private static AclState ToState(LiveAcl acl) =>
        new(
            (sbyte)acl.ResourceType,
            acl.ResourceName,
            (sbyte)acl.PatternType,
            acl.Principal,
            acl.Host,
            (sbyte)acl.Operation,
            (sbyte)acl.Permission
        );

    private static Dictionary<string, string> UserProperties(CaptureBroker broker) =>
        new()
        {
            ["security.protocol"] = "sasl_ssl",
            ["sasl.mechanism"] = "PLAIN",
            ["sasl.username"] = CaptureBroker.User,
            ["sasl.password"] = CaptureBroker.Password,
            ["ssl.ca.location"] = broker.CaFile,
        };

    private static async Task CreateAclsAsync(RestoreScenario scenario, params LiveAcl[] acls)
    {
        await scenario.Kafka.Client.SendAnyAsync(AlterAclsMessage.Add(acls), default);
        await Eventually.TrueAsync(
            async () => (await scenario.ReadAclsAsync(acls[^1].ResourceName)).Contains(acls[^1]),
            "the ACLs"
        );
    }

    private static SampleRecord Schema(long offset, int version, int id, string schema)
    {
        const string Subject = "orders-value";
        var key = JsonSerializer.Serialize(
            new
            {
                keytype = "SCHEMA",
                subject = Subject,
                version,
                magic = 1,
            }
        );
        var value = JsonSerializer.Serialize(
            new
            {
                subject = Subject,
                version,
                id,
                schema,
                deleted = false,
            }
        );
        return SampleRecord.At(offset) with { Key = SampleRecord.Hex(key), Value = SampleRecord.Hex(value) };
    }
}

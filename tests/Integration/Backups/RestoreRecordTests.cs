using Confluent.Kafka;
using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;
using static GitOpsKafka.Tests.Integration.Backups.RestoreScenario;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Tests that a restore writes each record once and unchanged, and only to empty topics.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class RestoreRecordTests(SharedCaptureBrokers brokers)
{
    private const long Day = 86_400_000;

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    public async Task Records_and_partitions_are_unchanged_whatever_the_topic_would_reject(string version)
    {
        var scenario = await CreateAsync((await brokers.GetAsync(version)).Kafka);
        string[] config =
        [
            "max.message.bytes=2000",
            "message.timestamp.before.max.ms=1000",
            "message.timestamp.type=LogAppendTime",
            "retention.ms=-1",
        ];
        scenario.AddTopic(scenario.Orders, partitions: 4, [.. config, "min.insync.replicas=2"]);
        scenario.Backup.Topics[scenario.Orders] = scenario.Backup.Topics[scenario.Orders] with
        {
            ReplicationFactor = 3,
        };
        var future = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() + (400 * Day);
        SampleRecord[] unusual =
        [
            new(3, -1, null, null),
            new(4, 0, "", "", "61;61=;61=01;62=02;61=03;"),
            new(8, 25 * Day, "00FF", null, "=00;"),
            new(9, future, "01", new string('A', 3_000_000)),
            new(20, 1, "02", "03", IsLogAppendTime: true),
        ];
        scenario.Backup.Add(scenario.Orders, 0, unusual);
        scenario.Backup.Produce(scenario.Orders, 500, partition: 2);
        await scenario.CommitAsync();

        var report = await scenario.RestoreAsync();

        Assert.Equal(Renumber(unusual), scenario.Read(scenario.Orders, 0));
        Assert.Empty(scenario.Read(scenario.Orders, 1));
        Assert.Equal(Sequence(500), scenario.Read(scenario.Orders, 2));
        Assert.Empty(scenario.Read(scenario.Orders, 3));
        await scenario.AssertConfigAsync(scenario.Orders, [.. config, "min.insync.replicas=1"]);
        Assert.Equal((1, 505, 505), (report.Topics, report.TotalRecords, report.RestoredRecords));
        Assert.Contains("replication factor of 1 instead of 3", Assert.Single(report.Warnings));
        Assert.Empty(scenario.Store.Keys(ObjectKeys.Pins));
        await scenario.Kafka.DeleteTopicAsync(scenario.Orders);
    }

    [SkippableFact]
    public async Task Retention_and_compaction_are_suspended_until_the_records_are_verified()
    {
        var scenario = await CreateScenarioAsync();
        string[] config = ["cleanup.policy=compact,delete", "retention.bytes=1", "retention.ms=1"];
        scenario.AddTopic(scenario.Orders, 1, config);
        scenario.Backup.Produce(scenario.Orders, 20);
        await scenario.CommitAsync();
        scenario.Settings = scenario.Settings with { AcceptRecordLoss = true };
        List<string> afterVerification = [];
        scenario.Store.Before = async (verb, key) =>
        {
            if (verb == "write" && key.Contains("/offsets/", StringComparison.Ordinal))
                afterVerification = await scenario.ReadConfigAsync(scenario.Orders);
        };

        var report = await scenario.RestoreAsync();

        string[] suspended = ["cleanup.policy=delete", "retention.bytes=-1", "retention.ms=-1"];
        Assert.Equal(suspended, afterVerification.Intersect(suspended));
        await scenario.AssertConfigAsync(scenario.Orders, config);
        Assert.StartsWith("Retention deletes about 20 of the 20 records", report.Warnings[0]);
    }

    [SkippableFact]
    public async Task Brokers_compress_the_records_on_request()
    {
        var scenario = await CreateScenarioAsync();
        await scenario.BackUpOrdersAsync(20);
        scenario.Settings = scenario.Settings with { Compression = "zstd" };
        List<string> during = [];
        scenario.BeforeDownload(1, async () => during = await scenario.ReadConfigAsync(scenario.Orders));

        await scenario.RestoreAsync();

        Assert.Contains("compression.type=zstd", during);
        Assert.Equal(Sequence(20), scenario.Read(scenario.Orders));
        await scenario.AssertConfigAsync(scenario.Orders, "retention.ms=-1");
    }

    [SkippableFact]
    public async Task Topic_with_records_fails_the_restore_before_anything_changes()
    {
        var scenario = await CreateScenarioAsync();
        scenario.AddTopic(scenario.Name("audit"));
        await scenario.BackUpOrdersAsync(10, partitions: 2);
        await scenario.Kafka.CreateTopicAsync(scenario.Orders, 2);
        await scenario.Kafka.ProduceAsync(scenario.Orders, 1, "live");
        var objects = scenario.Store.Keys();

        var report = await scenario.FailAsync(BackupReasons.TargetNotEmpty);

        Assert.StartsWith($"Topic {scenario.Orders} has records", report.Fault!.Message);
        Assert.False(report.Restore!.IsFenced);
        Assert.Empty(scenario.Read(scenario.Orders, 0));
        Assert.Empty(await scenario.ReadConfigAsync(scenario.Orders));
        Assert.Empty(await scenario.ReadAclsAsync(scenario.Orders));
        Assert.Null(await scenario.Kafka.FindTopicAsync(scenario.Name("audit")));
        Assert.Equal(objects, scenario.Store.Keys());
    }

    [SkippableFact]
    public async Task Write_between_the_check_and_the_fence_leaves_the_topic_unfenced()
    {
        var scenario = await CreateScenarioAsync();
        await scenario.BackUpOrdersAsync(10);
        await scenario.Kafka.CreateTopicAsync(scenario.Orders);
        scenario.Store.Before = (verb, key) =>
            verb == "write" && key.EndsWith("/fence", StringComparison.Ordinal) && scenario.Store.Keys(key) is []
                ? scenario.Kafka.ProduceAsync(scenario.Orders, 0, "live")
                : Task.CompletedTask;

        var report = await scenario.FailAsync(BackupReasons.TargetNotEmpty);

        Assert.False(report.Restore!.IsFenced);
        Assert.Equal([(0, "live")], scenario.Kafka.Consume(scenario.Orders));
        Assert.Empty(await scenario.ReadAclsAsync(scenario.Orders));
        Assert.Empty(await scenario.ReadConfigAsync(scenario.Orders));
    }

    [SkippableFact]
    public async Task Name_that_Kafka_rejects_fails_before_any_topic_is_created()
    {
        var scenario = await CreateScenarioAsync();
        scenario.AddTopic(scenario.Name("audit"));
        scenario.AddTopic(scenario.Name("orders.v1"));
        await scenario.Kafka.CreateTopicAsync(scenario.Name("orders_v1"));
        await scenario.CommitAsync();

        var report = await scenario.FailAsync(BackupReasons.KafkaRequestFailed);

        Assert.Contains("collides", report.Fault!.Message);
        Assert.Null(await scenario.Kafka.FindTopicAsync(scenario.Name("audit")));
    }

    [SkippableFact]
    public async Task Existing_topic_gets_the_backed_up_configuration_below_its_own()
    {
        var scenario = await CreateScenarioAsync();
        scenario.AddTopic(scenario.Orders, 1, "cleanup.policy=compact,delete", "retention.ms=1", "vendor.feature=true");
        scenario.Backup.Produce(scenario.Orders, 10);
        await scenario.CommitAsync();
        await scenario.Kafka.CreateTopicAsync(scenario.Orders, 1, "retention.ms=-1");

        var report = await scenario.RestoreAsync();

        await scenario.AssertConfigAsync(scenario.Orders, "cleanup.policy=compact,delete", "retention.ms=-1");
        Assert.Contains("does not get vendor.feature", Assert.Single(report.Warnings));
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Timestamp_limit_of_Kafka_3_does_not_reject_old_records()
    {
        var scenario = await CreateAsync((await brokers.GetAsync("3.9.2")).Kafka);
        await scenario.BackUpOrdersAsync(10);
        await scenario.Kafka.CreateTopicAsync(scenario.Orders, 1, "message.timestamp.difference.max.ms=1000");

        await scenario.RestoreAsync();

        Assert.Equal(Sequence(10), scenario.Read(scenario.Orders));
    }

    [SkippableFact]
    public async Task Foreign_write_fails_the_restore_until_the_topic_is_deleted()
    {
        var scenario = await CreateScenarioAsync();
        await scenario.BackUpOrdersAsync(30);
        scenario.BeforeDownload(2, WriteAfterFirstPackAsync);

        var report = await scenario.FailAsync(BackupReasons.ForeignWrite);

        Assert.Contains("the record for offset 10 was stored at offset 11", report.Fault!.Message);
        Assert.True(report.Restore!.IsFenced);
        Assert.Equal(2, (await scenario.ReadAclsAsync(scenario.Orders)).Count);
        await scenario.FailAsync(BackupReasons.ForeignWrite);

        await scenario.Kafka.DeleteTopicAsync(scenario.Orders);
        await scenario.RestoreAsync();
        Assert.Equal(Sequence(30), scenario.Read(scenario.Orders));
        Assert.Empty(await scenario.ReadAclsAsync(scenario.Orders));

        async Task WriteAfterFirstPackAsync()
        {
            await scenario.WaitForRecordsAsync(scenario.Orders, 10);
            await scenario.Kafka.ProduceAsync(scenario.Orders, 0, "foreign");
        }
    }

    [SkippableFact]
    public async Task Foreign_write_while_the_restore_is_stopped_is_detected_before_the_next_record()
    {
        var scenario = await CreateScenarioAsync();
        await scenario.BackUpOrdersAsync(30);
        scenario.BeforeDownload(2, () => CrashAfterAsync(scenario, records: 10));
        await scenario.FailAsync(BackupReasons.RestoreInvalid);
        await scenario.Kafka.ProduceAsync(scenario.Orders, 0, "foreign");

        var report = await scenario.FailAsync(BackupReasons.ForeignWrite);

        Assert.Contains("offset 10 does not have the restored record", report.Fault!.Message);
        Assert.Equal(11, scenario.Read(scenario.Orders).Count);
    }

    [SkippableFact]
    public async Task Records_that_disappear_before_the_verification_fail_the_restore()
    {
        var scenario = await CreateScenarioAsync();
        await scenario.BackUpOrdersAsync(20);
        scenario.BeforeDownload(2, DeleteFirstRecordsAsync);

        var report = await scenario.FailAsync(BackupReasons.RestoreMismatch);

        Assert.Contains("it has 17 records instead of 20", report.Fault!.Message);

        async Task DeleteFirstRecordsAsync()
        {
            await scenario.WaitForRecordsAsync(scenario.Orders, 10);
            await scenario.Kafka.Admin.DeleteRecordsAsync([new TopicPartitionOffset(scenario.Orders, 0, 3)]);
        }
    }

    [SkippableFact]
    public async Task Restore_resumes_after_a_crash_at_each_write_and_keeps_its_checkpoint()
    {
        var scenario = await CreateScenarioAsync();
        await scenario.BackUpOrdersAsync(40, partitions: 3);
        scenario.BeforeDownload(3, () => CrashAfterAsync(scenario, records: 20));
        await scenario.FailAsync(BackupReasons.RestoreInvalid);
        scenario.Backup.Produce(scenario.Orders, 10);
        await scenario.CommitAsync();

        // Each process stops at the first change of the store that no earlier process has attempted.
        var attempted = new HashSet<string>();
        while (true)
        {
            using var crash = new CancellationTokenSource(SourceKafka.Timeout);
            var crashes = attempted.Count;
            scenario.Store.Before = async (verb, key) =>
            {
                if (verb is "write" or "delete" && attempted.Add($"{verb} {key}"))
                    await crash.CancelAsync();
                crash.Token.ThrowIfCancellationRequested();
            };
            using var runner = scenario.CreateRunner();
            if (await Xunit.Record.ExceptionAsync(() => runner.RunAsync(crash.Token)) is not { } failure)
                break;
            Assert.IsAssignableFrom<OperationCanceledException>(failure);
            Assert.Equal(crashes + 1, attempted.Count);
        }

        scenario.Store.Before = (_, _) => Task.CompletedTask;
        Assert.Contains($"write {ObjectKeys.Restore("undo", "report")}", attempted);
        Assert.Equal(120, (await scenario.RestoreAsync()).RestoredRecords);
        Assert.All([0, 1, 2], partition => Assert.Equal(Sequence(40), scenario.Read(scenario.Orders, partition)));
        Assert.Equal(SampleRecord.At(5), scenario.ReadNext(scenario.Billing, scenario.Orders));
        Assert.Empty(await scenario.ReadAclsAsync(scenario.Orders));
        Assert.Empty(scenario.Store.Keys(ObjectKeys.Pins));
    }

    /// <summary>A pod that Kubernetes has given up on may still be running.</summary>
    [SkippableFact]
    public async Task Late_writes_of_an_earlier_process_are_not_duplicated()
    {
        var scenario = await CreateScenarioAsync();
        await scenario.BackUpOrdersAsync(100);
        scenario.BeforeDownload(2, RunSecondProcessAsync);

        await scenario.RestoreAsync();

        Assert.Equal(Sequence(100), scenario.Read(scenario.Orders));

        async Task RunSecondProcessAsync()
        {
            await scenario.WaitForRecordsAsync(scenario.Orders, 10);
            await scenario.RestoreAsync();
        }
    }

    [SkippableFact]
    public async Task Unavailable_store_is_reported_and_retried()
    {
        var scenario = await CreateScenarioAsync();
        await scenario.BackUpOrdersAsync(30);
        var outage = new BackupException(BackupReasons.StorageUnavailable, "The store is down.");
        scenario.BeforeDownload(2, StartOutageAsync);
        using var runner = scenario.CreateRunner();

        var run = runner.RunAsync(default);
        var delayed = await Eventually.GetAsync(
            () => Task.FromResult(runner.Report is { Fault.Message: "The store is down." } report ? report : null),
            "the fault"
        );
        scenario.Store.Before = (_, _) => Task.CompletedTask;
        await run;

        Assert.Equal(RestorePhase.Restoring, delayed.Restore!.Phase);
        Assert.Equal((RestorePhase.Completed, null), (runner.Report.Restore!.Phase, runner.Report.Fault));
        Assert.Equal(Sequence(30), scenario.Read(scenario.Orders));

        async Task StartOutageAsync()
        {
            await scenario.WaitForRecordsAsync(scenario.Orders, 10);
            scenario.Store.Before = (_, _) => Task.FromException(outage);
            throw outage;
        }
    }

    [SkippableFact]
    public async Task Corrupt_pack_is_named_and_none_of_its_records_is_written()
    {
        var scenario = await CreateScenarioAsync();
        await scenario.BackUpOrdersAsync(10);
        var pack = Assert.Single(scenario.Store.Keys(ObjectKeys.Packs));
        scenario.Store.Objects[pack][20] ^= 1;

        var report = await scenario.RestoreAsync();

        Assert.Equal(pack, Assert.Single(report.Missing).Key);
        Assert.Empty(scenario.Read(scenario.Orders));
    }

    [SkippableFact]
    public async Task Completed_id_never_runs_again()
    {
        var scenario = await CreateScenarioAsync();
        await scenario.BackUpOrdersAsync(10);
        var first = await scenario.RestoreAsync();

        var second = await scenario.RestoreAsync();
        await scenario.Kafka.DeleteTopicAsync(scenario.Orders);
        await scenario.FailAsync(BackupReasons.RestoredTopicsMissing);

        Assert.Equal((false, true), (first.WasAlreadyCompleted, second.WasAlreadyCompleted));
        Assert.Equal((first.FinishedAt, 10, 1), (second.FinishedAt, second.RestoredRecords, second.Groups));
        Assert.Null(await scenario.Kafka.FindTopicAsync(scenario.Orders));
    }

    [SkippableFact]
    public async Task Unfinished_id_rejects_another_selection_and_keeps_its_state()
    {
        var scenario = await CreateScenarioAsync();
        await scenario.BackUpOrdersAsync(20);
        scenario.BeforeDownload(2, () => CrashAfterAsync(scenario, records: 10));
        await scenario.FailAsync(BackupReasons.RestoreInvalid);
        var original = scenario.Settings;

        scenario.Settings = original with { Point = new RestorePoint { Checkpoint = 1 } };
        var report = await scenario.FailAsync(BackupReasons.RestoreInvalid);

        Assert.Contains("was started with another selection", report.Fault!.Message);
        scenario.Settings = original;
        Assert.Equal(20, (await scenario.RestoreAsync()).RestoredRecords);
    }

    /// <summary>Ends the restore with an error that it does not retry.</summary>
    internal static async Task CrashAfterAsync(RestoreScenario scenario, int records)
    {
        await scenario.WaitForRecordsAsync(scenario.Orders, records);
        throw RestoreErrors.Invalid("The test has stopped the restore.");
    }

    private async Task<RestoreScenario> CreateScenarioAsync() => await CreateAsync((await brokers.GetAsync()).Kafka);
}

using GitOpsKafka.Backup.Drills;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Tests that a restore and its dry run plan against the configuration of the real target.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class RestoreTargetTests(SharedCaptureBrokers brokers)
{
    [SkippableFact]
    public async Task Undo_only_warns_about_records_that_exceed_the_retention_of_the_source()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        using var command = new RestoreCommandScenario(kafka);
        await command.BackUpAsync(kafka, [8, 3]);

        await command.AssertRestoreAsync(0, ["of the 2 records", "also exceed the retention of the source"]);

        Assert.Equal(2, kafka.Consume(command.Topic).Count);
    }

    [SkippableTheory]
    [InlineData("cleanup.policy=delete", "retention.ms=86400000", "The source had retention.ms=604800000.")]
    [InlineData("cleanup.policy=delete", "retention.bytes=10", "The source had retention.bytes=-1.")]
    [InlineData("cleanup.policy=delete", "cleanup.policy=compact", "Compaction keeps only one record")]
    [InlineData("cleanup.policy=compact", "cleanup.policy=delete", "Retention eventually deletes the 3 records")]
    public async Task Existing_topic_that_keeps_less_needs_acceptance(string source, string target, string message)
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        using var command = new RestoreCommandScenario(kafka);
        await command.BackUpAsync(kafka, [2, 2, 0], source);
        await kafka.CreateTopicAsync(command.Topic, 1, target);

        await command.AssertRestoreAsync(2, [$"{target} from the existing topic", message, "--accept-record-loss"]);
        Assert.Empty(kafka.Consume(command.Topic));

        await command.AssertRestoreAsync(0, [message], "--accept-record-loss");
        Assert.Equal(3, await kafka.GetOffsetAsync(command.Topic, OffsetKind.HighWatermark));
    }

    [SkippableFact]
    public async Task Selected_topic_that_the_backup_lacks_is_reported_as_untouched()
    {
        var scenario = await RestoreScenario.CreateAsync((await brokers.GetAsync()).Kafka);
        await scenario.BackUpOrdersAsync(3);
        await scenario.Kafka.CreateTopicAsync(scenario.Name("recreated"), 1);
        scenario.Settings = scenario.Settings with { Topics = new() { Include = [scenario.Name("*")] } };

        var report = await scenario.RestoreAsync();

        Assert.Equal([scenario.Name("recreated")], report.UntouchedTopics);
    }

    [SkippableFact]
    public async Task Configuration_that_the_target_rejects_is_dropped_by_restores_and_drills()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        using var command = new RestoreCommandScenario(kafka);
        var scenario = await RestoreScenario.CreateAsync(kafka, command.Folder.Store);
        string[] rejected = ["remote.storage.enable=true", "segment.bytes=1000", "vendor.feature=true"];
        string[] accepted = ["flush.ms=5000", "retention.ms=-1", "segment.ms=86400000"];
        scenario.AddTopic(command.Topic, 1, [.. rejected, .. accepted]);
        scenario.Backup.Produce(command.Topic, 10);
        await scenario.CommitAsync();

        await command.AssertRestoreAsync(0, [.. rejected.Select(setting => $"does not get {setting.Split('=')[0]}")]);

        await scenario.AssertConfigAsync(command.Topic, accepted);
        Assert.Equal(RestoreScenario.Sequence(10), scenario.Read(command.Topic));
        await AssertDrillAsync(scenario, kafka.Client);
    }

    [SkippableFact]
    public async Task Loss_is_planned_without_the_dropped_configuration_and_does_not_stop_a_drill()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        using var command = new RestoreCommandScenario(kafka);
        var scenario = await RestoreScenario.CreateAsync(kafka, command.Folder.Store);
        scenario.AddTopic(command.Topic, 1, "retention.ms=-2");
        scenario.Backup.Produce(command.Topic, 10);
        await scenario.CommitAsync();

        await command.AssertRestoreAsync(2, ["does not get retention.ms", "10 of the 10", "from log.retention.hours"]);

        await AssertDrillAsync(scenario, kafka.Client);
    }

    [SkippableFact]
    public async Task Repeated_restore_fails_if_its_topic_is_missing_or_recreated()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        using var command = new RestoreCommandScenario(kafka);
        await command.BackUpAsync(kafka, [0]);
        await command.AssertRestoreAsync(0, []);
        await command.AssertRestoreAsync(0, ["already completed"]);

        await kafka.DeleteTopicAsync(command.Topic);
        await command.AssertRestoreAsync(2, [$"{command.Topic} (missing)", "pass a new --id"]);
        await kafka.CreateTopicAsync(command.Topic);
        await command.AssertRestoreAsync(2, [$"{command.Topic} (recreated)"]);

        await command.AssertRestoreAsync(0, [], "--id", "again");
        Assert.Single(kafka.Consume(command.Topic));
        await command.AssertRestoreAsync(2, ["with another selection"], "--id", "again", "--rename", "*=copy.*");
    }

    [SkippableTheory]
    [Trait("Category", "Soak")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Pod_waits_until_the_KafkaTopic_keeps_the_records_or_the_loss_is_accepted(bool accepts)
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        using var command = new RestoreCommandScenario(kafka);
        using var journal = new BackupFolder();
        await command.BackUpAsync(kafka, [2, 0]);
        var files = command.ListFiles();
        var settings = new RestoreSettings { Id = "undo" };
        var job = BackupProcess.CreateJob(command.Bootstrap, command.Folder.Location) with
        {
            Restore = settings,
            Journal = journal.Location,
        };
        await using var pod = new BackupProcess();
        await pod.StartAsync(job);

        var waiting = await pod.WaitForAsync(
            report => report.Fault is not null || IsCompleted(report),
            Declare("86400000")
        );
        Assert.Equal(
            (RestorePhase.Pending, BackupReasons.RecordsWouldBeLost),
            (waiting.Restore!.Phase, waiting.Fault?.Reason)
        );
        Assert.Contains("retention.ms=86400000 from its KafkaTopic", waiting.Fault!.Message);
        Assert.Null(await kafka.FindTopicAsync(command.Topic));

        if (accepts)
            await pod.StartAsync(job with { Restore = settings with { AcceptRecordLoss = true } });
        var completed = await pod.WaitForAsync(IsCompleted, Declare(accepts ? "86400000" : "-1"));
        Assert.Equal(accepts ? 1 : 0, completed.Restore!.Warnings.Count);
        Assert.Equal(2, kafka.Consume(command.Topic).Count);
        Assert.Equal(files, command.ListFiles());

        static bool IsCompleted(JobReport report) => report.Restore?.Phase == RestorePhase.Completed;

        SyncRequest Declare(string retention) =>
            new()
            {
                DeclaredTopics = [new(command.Topic, new Dictionary<string, string> { ["retention.ms"] = retention })],
            };
    }

    /// <summary>The controller has Kafka's default retention, so its response to CreateTopics is misleading.</summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Predicted_losses_are_those_of_a_broker_with_a_separate_controller()
    {
        var source = await brokers.GetAsync();
        await using var broker = await SeparateRolesKafka.CreateAsync(source.Distribution);
        await broker.StartAsync(
            "log.retention.hours=24",
            "log.retention.check.interval.ms=200",
            "log.initial.task.delay.ms=0"
        );
        using var target = new SourceKafka(broker.Bootstrap);

        using var old = new RestoreCommandScenario(target);
        await old.BackUpAsync(source.Kafka, [2, 2, 2]);
        await old.AssertRestoreAsync(2, ["about 3 of the 3 records", "retention.ms=86400000 from log.retention.hours"]);
        await old.AssertRestoreAsync(0, ["about 3 of the 3 records"], "--accept-record-loss");
        await Eventually.TrueAsync(
            async () => await target.GetOffsetAsync(old.Topic, OffsetKind.LogStart) == 3,
            "the expiry of all records"
        );

        using var large = new RestoreCommandScenario(target);
        var scenario = await BackUpCompressibleAsync(target, large);
        await large.AssertRestoreAsync(0, [], "--compression", "snappy");
        await large.AssertRestoreAsync(0, ["of the 20000 records"], "--accept-record-loss", "--rename", "*=plain.*");
        await Eventually.TrueAsync(
            async () => await target.GetOffsetAsync($"plain.{large.Topic}", OffsetKind.LogStart) > 14_000,
            "the expiry of the uncompressed records"
        );
        Assert.Equal(20_000, scenario.Read(large.Topic).Count);
    }

    [SkippableFact]
    public async Task Records_without_their_compression_must_fit_the_size_limit()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        using var command = new RestoreCommandScenario(kafka);
        await BackUpCompressibleAsync(kafka, command);

        await command.AssertRestoreAsync(2, ["of the 20000 records", "retention.bytes=4194304", "--compression"]);
        await command.AssertRestoreAsync(0, [], "--compression", "zstd");
    }

    [SkippableTheory]
    [Trait("Category", "Soak")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Kafka_before_3_6_gets_only_the_timestamp_key_that_it_knows(bool exists)
    {
        const string Limit = "message.timestamp.difference.max.ms=1000";
        var kafka = (await brokers.GetAsync("3.9.2")).Kafka;
        await using var proxy = RewritingProxy.WithLegacyTimestamps(kafka.Connection.Bootstrap);
        using var command = new RestoreCommandScenario(kafka) { Bootstrap = proxy.Address };
        var scenario = await RestoreScenario.CreateAsync(kafka, command.Folder.Store);
        scenario.AddTopic(command.Topic, 2, Limit, "message.timestamp.after.max.ms=5");
        scenario.Backup.Produce(command.Topic, 10);
        await scenario.CommitAsync();
        if (exists)
            await kafka.CreateTopicAsync(command.Topic, 1, Limit);

        await command.AssertRestoreAsync(0, ["does not get message.timestamp.after.max.ms"]);

        Assert.Equal(RestoreScenario.Sequence(10), scenario.Read(command.Topic));
        await scenario.AssertConfigAsync(command.Topic, Limit, "retention.ms=-1");
        using var client = ClusterClientFactory.Create(new() { Bootstrap = proxy.Address }, TimeProvider.System);
        await AssertDrillAsync(scenario, client);
    }

    /// <summary>Stores 20 MB of records as format 1 did, for a topic that keeps 4 MiB.</summary>
    private static async Task<RestoreScenario> BackUpCompressibleAsync(
        SourceKafka kafka,
        RestoreCommandScenario command
    )
    {
        var scenario = await RestoreScenario.CreateAsync(kafka, command.Folder.Store);
        scenario.AddTopic(command.Topic, 1, "retention.bytes=4194304", "segment.bytes=1048576");
        var value = new string('4', 2000);
        scenario.Backup.Add(
            command.Topic,
            0,
            [.. RestoreScenario.Sequence(20_000).Select(record => record with { Value = value })]
        );
        await scenario.CommitAsync();
        return scenario;
    }

    private static async Task AssertDrillAsync(RestoreScenario scenario, ClusterClient client)
    {
        var drill = new Drill(
            scenario.Backup.Repository,
            client,
            scenario.Orders,
            TimeProvider.System,
            NullLogger.Instance
        );
        var report = await drill.RunAsync(new NameSelection(), default);
        await drill.CleanUpAsync(default);
        Assert.Null(report!.Fault);
        Assert.Equal(10, report.Records);
    }
}

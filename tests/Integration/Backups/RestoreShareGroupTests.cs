using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Restores share groups and group configuration into targets that differ from the source.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class RestoreShareGroupTests(SharedCaptureBrokers brokers)
{
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Renamed_topic_gets_the_start_offset_and_the_group_gets_the_valid_settings()
    {
        var broker = await brokers.GetAsync();
        var scenario = await CreateAsync(broker);
        var (kafka, group, target) = (broker.Kafka, scenario.Billing, scenario.Name("billing-copy"));
        scenario.Settings = scenario.Settings with { Rename = [new() { From = scenario.Orders, To = target }] };
        var configs = new GroupConfigs(kafka.Client);
        await configs.TrySetAsync(group, [new("share.session.timeout.ms", "55000")], validateOnly: false, default);
        await Eventually.TrueAsync(async () => (await configs.ListAsync(default))!.Contains(group), "the setting");

        var report = await scenario.RestoreAsync();

        var tools = new GroupTools(broker.Distribution, kafka.Connection.Bootstrap);
        Assert.Matches($"{target} +0 +2 ", await tools.DescribeShareGroupAsync(group));
        Assert.Contains(report.Warnings, warning => warning.Contains("does not get share.future.setting=1"));
        Assert.Contains(report.Warnings, warning => warning.Contains("does not get share.record.lock.duration.ms"));
        Assert.Contains(report.Warnings, warning => warning.Contains("keeps share.session.timeout.ms=55000"));
        using var folder = new BackupFolder();
        var settings = SteppedBackup.Selecting(target) with { Groups = new() { Include = [group] } };
        using var backup = new SteppedBackup(kafka, folder, settings);
        var captured = Assert.Single((await backup.RunRoundAsync()).Groups);
        Assert.Equal((GroupKind.Share, new GroupOffset(target, 0, 2)), (captured.Type, captured.Offsets.Single()));
        Assert.Equal(["55000", "read_committed"], captured.Configuration!.Values.Order());
    }

    [SkippableFact]
    public async Task Group_of_another_type_stops_the_restore_before_it_writes()
    {
        var scenario = await CreateAsync(await brokers.GetAsync());
        await scenario.Kafka.CreateTopicAsync(scenario.Name("other"));
        await scenario.Kafka.CommitAsync(scenario.Billing, scenario.Name("other"), 0, 0);

        var report = await scenario.FailAsync(BackupReasons.RestoreInvalid);

        Assert.Contains($"{scenario.Billing} (a share group only in the backup)", report.Fault!.Message);
        Assert.Null(await scenario.Kafka.FindTopicAsync(scenario.Orders));
    }

    [SkippableFact, Trait("Category", "Soak")]
    public async Task Kafka_3_needs_share_groups_excluded_and_gets_no_configuration()
    {
        var scenario = await CreateAsync(await brokers.GetAsync("3.9.2"));

        var failed = await scenario.FailAsync(BackupReasons.RestoreInvalid);
        Assert.Contains($"does not support share groups, so {scenario.Billing}", failed.Fault!.Message);
        Assert.Null(await scenario.Kafka.FindTopicAsync(scenario.Orders));

        scenario.Settings = scenario.Settings with { Groups = new() { Exclude = [scenario.Billing] } };
        var report = await scenario.RestoreAsync();
        Assert.Equal(1, report.Groups);
        Assert.Contains(report.Warnings, warning => warning.Contains("older than Kafka 4.0: audit"));
    }

    [SkippableFact, Trait("Category", "Soak")]
    public async Task Restore_waits_for_a_share_consumer_and_resumes_after_a_restart()
    {
        var broker = await brokers.GetAsync();
        var scenario = await CreateAsync(broker);
        var tools = new GroupTools(broker.Distribution, broker.Kafka.Connection.Bootstrap);
        var other = scenario.Name("other");
        await broker.Kafka.CreateTopicAsync(other);
        await tools.ConfigureAsync(scenario.Billing, "share.auto.offset.reset=earliest");
        var consumer = tools.ConsumeAsync(scenario.Billing, other, count: 1);
        await Eventually.TrueAsync(HasJoinedAsync, "the share consumer", TimeSpan.FromMinutes(3));
        scenario.Settings = scenario.Settings with { ActiveGroups = ActiveGroups.RemoveMembers };

        using var runner = scenario.CreateRunner();
        using var stop = new CancellationTokenSource();
        var run = runner.RunAsync(stop.Token);
        await Eventually.TrueAsync(
            () => Task.FromResult(runner.Report.Fault?.Reason == BackupReasons.GroupActive),
            "the wait"
        );
        Assert.Contains("cannot remove the members of a share group", runner.Report.Fault!.Message);
        Assert.True(runner.Report.Restore!.IsFenced);
        await stop.CancelAsync();
        await Task.WhenAny(run);
        await broker.Kafka.ProduceAsync(other, 0, "last");
        await consumer;

        Assert.Equal(2, (await scenario.RestoreAsync()).Groups);
        var offsets = await tools.DescribeShareGroupAsync(scenario.Billing);
        Assert.Matches($"{scenario.Orders} +0 +2 ", offsets);
        Assert.Matches($@"(?m){other} +0 +\d+ +0 *$", offsets); // The other topic still has no lag.

        async Task<bool> HasJoinedAsync() =>
            (await broker.Kafka.Client.ReadShareOffsetsAsync([scenario.Billing], default))[scenario.Billing].Value
                is [_];
    }

    /// <summary>Backs up a share group that has finished two of four records, and a consumer group.</summary>
    private static async Task<RestoreScenario> CreateAsync(CaptureBroker broker)
    {
        var scenario = await RestoreScenario.CreateAsync(broker.Kafka);
        scenario.AddTopic(scenario.Orders, partitions: 1, "retention.ms=-1");
        long[] offsets = [10, 11, 15, 16];
        scenario.Backup.Add(scenario.Orders, 0, [.. offsets.Select(SampleRecord.At)]);
        await scenario.CommitAsync(
            new GroupState(scenario.Name("audit"), [new(scenario.Orders, 0, 11)])
            {
                Configuration = new Dictionary<string, string> { ["consumer.session.timeout.ms"] = "50000" },
            },
            new GroupState(scenario.Billing, [new(scenario.Orders, 0, 13)])
            {
                Type = GroupKind.Share,
                Configuration = new Dictionary<string, string>
                {
                    ["share.future.setting"] = "1",
                    ["share.isolation.level"] = "read_committed",
                    ["share.record.lock.duration.ms"] = "999999999",
                    ["share.session.timeout.ms"] = "50000",
                },
            }
        );
        return scenario;
    }
}

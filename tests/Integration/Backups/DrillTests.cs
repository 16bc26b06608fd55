using GitOpsKafka.Backup.Drills;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Core.BackupProtocol;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Integration.Backups;

[Collection(SharedCaptureBrokers.Collection)]
public sealed class DrillTests(SharedCaptureBrokers brokers)
{
    private static readonly DrillSettings Daily = new() { Interval = TimeSpan.FromDays(1) };

    [SkippableFact]
    public async Task Drill_restores_its_selection_and_leaves_only_its_result()
    {
        var scenario = await RestoreScenario.CreateAsync((await brokers.GetAsync()).Kafka);
        scenario.AddTopic(scenario.Name("audit"));
        scenario.Backup.Produce(scenario.Name("audit"), 5);
        await scenario.BackUpOrdersAsync(20, partitions: 2);
        var settings = Daily with { Topics = new() { Include = ["orders-*"] } };

        var report = await RunUntilCleanAsync(scenario, settings);

        Assert.Null(report.Fault);
        Assert.Equal((2L, 40L), (report.Checkpoint, report.Records));
        Assert.True(report.Duration > TimeSpan.Zero && report.Bytes > 0);
        Assert.Empty(await scenario.ReadOffsetsAsync(scenario.Billing));
        Assert.Null(await scenario.Kafka.FindTopicAsync(scenario.Orders));
        Assert.Empty(scenario.Store.Keys(ObjectKeys.Pins));

        // A restart reports the stored result, and does not run the drill before it is due.
        Assert.Equal(report, await RunUntilCleanAsync(scenario, settings));
    }

    [SkippableTheory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Drill_reports_a_corrupt_pack_and_deletes_its_topics(bool isInIndex)
    {
        var scenario = await RestoreScenario.CreateAsync((await brokers.GetAsync()).Kafka);
        await scenario.BackUpOrdersAsync(10);
        var pack = Assert.Single(scenario.Store.Keys(ObjectKeys.Packs));
        scenario.Store.Objects[pack][isInIndex ? ^20 : 20] ^= 1;

        var report = await RunUntilCleanAsync(scenario, Daily);

        Assert.Equal(BackupReasons.BackupCorrupt, report.Fault?.Reason);
        Assert.Contains(pack, report.Fault!.Message);
    }

    [SkippableFact]
    public async Task Topics_of_a_crashed_drill_are_deleted_by_their_own_backup_even_without_a_schedule()
    {
        var scenario = await RestoreScenario.CreateAsync((await brokers.GetAsync()).Kafka);
        await scenario.BackUpOrdersAsync(10);
        var owner = scenario.Name("owner");
        var crashed = new Drill(
            scenario.Backup.Repository,
            scenario.Kafka.Client,
            owner,
            TimeProvider.System,
            NullLogger.Instance
        );
        await crashed.RunAsync(new NameSelection(), default);

        await CreateScheduler(scenario, settings: null, "another backup").RunAsync(default);
        Assert.Equal(RestoreScenario.Sequence(10), scenario.Read(Assert.Single(await ListScratchAsync(scenario))));

        await CreateScheduler(scenario, settings: null, owner).RunAsync(default);
        Assert.Empty(await ListScratchAsync(scenario));
    }

    private static DrillScheduler CreateScheduler(RestoreScenario scenario, DrillSettings? settings, string owner) =>
        new(
            scenario.Backup.Repository,
            scenario.Kafka.Client,
            settings,
            owner,
            TimeProvider.System,
            NullLogger.Instance
        );

    private static async Task<DrillReport> RunUntilCleanAsync(RestoreScenario scenario, DrillSettings settings)
    {
        var scheduler = CreateScheduler(scenario, settings, scenario.Name("owner"));
        using var stop = new CancellationTokenSource();
        var run = scheduler.RunAsync(stop.Token);
        await Eventually.TrueAsync(
            () =>
                Task.FromResult(
                    scheduler.Last is not null && scenario.Store.Keys(ObjectKeys.Restore(Drill.Id, "result")) is [_]
                ),
            "the result of the drill"
        );
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => run);
        Assert.Empty(await ListScratchAsync(scenario));
        return scheduler.Last!;
    }

    private static async Task<List<string>> ListScratchAsync(RestoreScenario scenario)
    {
        var live = await scenario.Kafka.Client.DescribeAsync(topics: null, default);
        return
        [
            .. live.Topics.Keys.Where(name =>
                name.StartsWith(DrillSettings.TopicPrefix, StringComparison.Ordinal)
                && name.EndsWith(scenario.Name(""), StringComparison.Ordinal)
            ),
        ];
    }
}

using Confluent.Kafka;
using GitOpsKafka.Backup.Comparison;
using GitOpsKafka.Backup.Drills;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Repair;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>
/// Finds and repairs defects with a real broker. Each sample and each round starts from the store, as after a restart.
/// </summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class SourceRepairTests(SharedCaptureBrokers brokers) : IDisposable
{
    private static readonly TimeProvider Time = TimeProvider.System;

    private readonly BackupFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [SkippableFact]
    public async Task Hole_is_found_ahead_of_the_records_and_its_deleted_part_becomes_a_gap()
    {
        const string Topic = "repair-hole";
        var kafka = (await brokers.GetAsync()).Kafka;
        await BackupHoles.CreateAsync(kafka, _folder, Topic);

        var first = await SampleAsync(kafka, blocks: 1);
        Assert.Equal(10, Assert.Single(first.Records.Ranges).From);
        Assert.Equal([(RangeProblem.Missing, 10L, 20L)], await ReadOpenAsync());

        await kafka.Admin.DeleteRecordsAsync([new TopicPartitionOffset(Topic, 0, 13)]);
        var repaired = await RunRoundAsync(kafka, Topic);

        Assert.Equal(kafka.Consume(Topic), await _folder.ReadAsync(repaired, Topic));
        Assert.Equal([(10L, 13L)], repaired.Gaps.Select(gap => (gap.FromOffset, gap.ToOffset)));
        Assert.Empty(await ReadOpenAsync());
        Assert.Empty((await RunRoundAsync(kafka, Topic)).Packs);

        await kafka.DeleteTopicAsync(Topic);
        var restore = await BackupCli.RunAsync(
            "restore",
            "--from",
            _folder.Location.Path!,
            "--bootstrap-servers",
            kafka.Connection.Bootstrap,
            "--at-checkpoint",
            $"{repaired.Sequence - 1}"
        );
        Assert.Contains("Offsets 10 to 19", restore.Output + restore.Error, StringComparison.OrdinalIgnoreCase);
        Assert.Equal((1, 20), (restore.ExitCode, kafka.Consume(Topic).Count));
    }

    [SkippableTheory]
    [InlineData("block")]
    [InlineData("index")]
    [Trait("Category", "Soak")]
    public async Task Samples_continue_after_restarts_until_they_reach_a_damaged_pack(string part)
    {
        var topic = $"repair-{part}";
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync(topic);
        using var producer = kafka.CreateProducer(new());
        for (var round = 0; round < 3; round++)
        {
            await SourceKafka.ProduceAsync(producer, topic, 0, BackupHoles.Values(round * 10, 10));
            await RunRoundAsync(kafka, topic);
        }

        await FlipAsync((await _folder.ReadCheckpointAsync()).Packs[0].Key, part == "block" ? 10 : ^12);
        for (var sample = 0; sample < 3; sample++)
            await SampleAsync(kafka, blocks: 1);
        Assert.Equal([(RangeProblem.Damaged, 20L, 30L)], await ReadOpenAsync());

        var repaired = await RunRoundAsync(kafka, topic);
        Assert.Equal(kafka.Consume(topic), await _folder.ReadAsync(repaired, topic));
        Assert.Empty(await ReadOpenAsync());
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Drill_fails_on_a_hole_and_records_it()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await BackupHoles.CreateAsync(kafka, _folder, "repair-drill");
        var (repository, ledger) = await OpenAsync();
        var drill = new Drill(repository, kafka.Client, "repair-drill", Time, NullLogger.Instance, ledger);

        var report = await drill.RunAsync(new NameSelection(), default);
        await drill.CleanUpAsync(default);

        Assert.Equal((BackupReasons.SourceMismatch, 20L), (report!.Fault?.Reason, report.ComparedRecords));
        Assert.Equal([(RangeProblem.Missing, 10L, 20L)], await ReadOpenAsync());
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Pod_repairs_a_hole_and_a_checkpoint_and_stops_copying_for_a_store_that_keeps_failing()
    {
        const string Topic = "repair-pod";
        var kafka = (await brokers.GetAsync()).Kafka;
        await BackupHoles.CreateAsync(kafka, _folder, Topic);
        await _folder.Store.PutAsync(SampleState.Key, "damaged"u8.ToArray(), default);
        await _folder.Store.PutAsync(DefectList.Key, "damaged"u8.ToArray(), default);
        await using var pod = new BackupProcess();
        var settings = SteppedBackup.Selecting(Topic) with { Interval = TimeSpan.FromSeconds(2) };
        var job = BackupProcess.CreateJob(kafka.Connection.Bootstrap, _folder.Location) with { Backup = settings };
        await pod.StartAsync(job);

        var generation = await WaitForRepairAsync(previous: 1);
        Assert.Contains("Offsets 10 to 19 of partition 0", pod.Log, StringComparison.Ordinal);
        var key = ObjectKeys.Checkpoint(generation);
        await FlipAsync(key, 10);
        await pod.WaitForAsync(report => report.Backup?.Warnings is [{ Reason: BackupReasons.BackupCorrupt }]);
        await pod.WaitForAsync(report => report.Backup?.Warnings is []);
        Assert.True(Documents.IsIntact(await _folder.Store.GetAsync(key, default)));

        for (var repairs = 1; repairs <= DefectList.MaxRepairs; repairs++)
        {
            await _folder.Store.DeleteAsync((await _folder.ReadCheckpointAsync(generation)).Packs[0].Key, default);
            if (repairs < DefectList.MaxRepairs)
                generation = await WaitForRepairAsync(generation);
        }

        await Eventually.TrueAsync(async () => (await ReadOpenAsync()).Count > 0, "the last defect");
        await pod.KillAsync();
        await pod.StartAsync(job);
        var paused = (await pod.WaitForAsync(report => report.Backup is not null)).Backup!;
        Assert.Equal(
            [(Topic, 0L, 30L)],
            paused.Defects.Select(range => (range.Topic, range.FromOffset, range.ToOffset))
        );
        Assert.Contains("The repair is paused", paused.Warnings[0].Message, StringComparison.Ordinal);
        await pod.WaitForAsync(report => report.Backup!.Recent.Count > paused.Recent.Count + 1);
        Assert.Equal(1, await pod.ReadMetricAsync("gitopskafka_backup_defects"));

        async Task<long> WaitForRepairAsync(long previous)
        {
            await Eventually.TrueAsync(
                async () => (await _folder.ReadCheckpointAsync()).Topics[0].Partitions[0].Generation > previous,
                "a new history"
            );
            await pod.WaitForAsync(report => report.Backup is { DefectCount: 0, Warnings: [] });
            var checkpoint = await _folder.ReadCheckpointAsync();
            Assert.Equal(kafka.Consume(Topic), await _folder.ReadAsync(checkpoint, Topic));
            return checkpoint.Topics[0].Partitions[0].Generation;
        }
    }

    private async Task FlipAsync(string key, Index position)
    {
        var bytes = (await _folder.Store.GetAsync(key, default))!;
        bytes[position] ^= 1;
        await _folder.Store.PutAsync(key, bytes, default);
    }

    private async Task<Checkpoint> RunRoundAsync(SourceKafka kafka, string topic)
    {
        using var backup = new SteppedBackup(kafka, _folder, SteppedBackup.Selecting(topic));
        return await backup.RunRoundAsync();
    }

    private async Task<SampleState> SampleAsync(SourceKafka kafka, int blocks)
    {
        var (repository, ledger) = await OpenAsync();
        var state = await repository.GetDocumentAsync<SampleState>(SampleState.Key, default) ?? new();
        var source = new SourceReader(kafka.Client, new ComparisonLimits { Blocks = blocks }, Time);
        var sampler = new BackupSampler(repository, state, source, ledger, Time);
        await sampler.SampleAsync(await _folder.ReadCheckpointAsync(), default);
        return sampler.State;
    }

    private async Task<List<(RangeProblem, long, long)>> ReadOpenAsync() =>
        (await OpenAsync())
            .Ledger.Current.GetOpen()
            .ConvertAll(defect => (defect.Range.Problem, defect.Range.FromOffset, defect.Range.ToOffset));

    private async Task<(BackupRepository Repository, DefectLedger Ledger)> OpenAsync()
    {
        var repository = await BackupRepository.OpenAsync(_folder.Store, key: null, default);
        var ledger = new DefectLedger(NullLogger.Instance);
        await ledger.LoadAsync(repository, default);
        return (repository, ledger);
    }
}

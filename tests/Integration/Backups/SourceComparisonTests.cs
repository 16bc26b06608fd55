using Confluent.Kafka;
using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Backup.Comparison;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Compares backups with the real broker that they were taken from.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class SourceComparisonTests(SharedCaptureBrokers brokers) : IDisposable
{
    private readonly BackupFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    public async Task Hole_that_verify_accepts_is_named_against_the_cluster(string version)
    {
        var kafka = (await brokers.GetAsync(version)).Kafka;
        await BackupHoles.CreateAsync(kafka, _folder, "compare-hole");

        var alone = await BackupCli.RunAsync("verify", "--from", _folder.Location.Path!);
        var against = await VerifyAsync(kafka);

        Assert.Equal((0, 1), (alone.ExitCode, against.ExitCode));
        Assert.Equal(
            "Offsets 10 to 19 of partition 0 of topic compare-hole are missing from the backup",
            against.Output.Trim()
        );
        Assert.Contains("equal records: 20", against.Error, StringComparison.Ordinal);
        Assert.DoesNotContain((await kafka.Admin.ListConsumerGroupsAsync()).Valid, group =>
            group.GroupId == "gitopskafka-backup-check"
        );
    }

    [SkippableFact]
    public async Task Deleted_records_are_listed_and_a_recreated_topic_is_no_match()
    {
        const string Topic = "compare-deleted";
        var kafka = (await brokers.GetAsync()).Kafka;
        await BackupHoles.CreateAsync(kafka, _folder, Topic);

        await kafka.Admin.DeleteRecordsAsync([new TopicPartitionOffset(Topic, 0, 25)]);
        var trimmed = await VerifyAsync(kafka, "-o", "json");
        Assert.Equal(0, trimmed.ExitCode);
        Assert.Equal(["Deleted 0 25"], RangesOf(trimmed));

        await kafka.DeleteTopicAsync(Topic);
        await kafka.CreateTopicAsync(Topic);
        await kafka.ProduceAsync(Topic, 0, BackupHoles.Values(0, 30));
        var recreated = await VerifyAsync(kafka, "-o", "json");
        Assert.Equal(2, recreated.ExitCode);
        Assert.Equal(["Deleted 0 30"], RangesOf(recreated));
    }

    [SkippableFact]
    public async Task Wrong_and_aborted_records_are_named_and_another_cluster_is_rejected()
    {
        const string Topic = "compare-wrong";
        var kafka = (await brokers.GetAsync()).Kafka;
        var live = await kafka.CreateTopicAsync(Topic);
        using var producer = kafka.CreateTransactionalProducer(Topic);
        foreach (var finish in new Action<TimeSpan>[] { producer.AbortTransaction, producer.CommitTransaction })
        {
            producer.BeginTransaction();
            await SourceKafka.ProduceAsync(producer, Topic, 0, "a", "b");
            finish(SourceKafka.Timeout);
        }

        await Eventually.TrueAsync(() => Task.FromResult(kafka.Consume(Topic).Count == 2), "the commit marker");
        var backup = await SampleBackup.CreateAsync(_folder.Store);
        backup.CreateTopic(Topic);
        backup.Topics[Topic] = backup.Topics[Topic] with { Id = TopicIds.Format(live.Id) };
        backup.Add(Topic, 0, SampleRecord.At(0), SampleRecord.At(1), SampleRecord.At(3), SampleRecord.At(6));
        await backup.CommitAsync();

        Assert.Equal(
            ["Surplus 0 2", "Differing 3 4", "Missing 4 5", "Surplus 6 7"],
            RangesOf(await VerifyAsync(kafka, "-o", "json"))
        );

        await backup.CommitAsync(checkpoint => checkpoint with { ClusterId = "another" });
        var foreign = await VerifyAsync(kafka);
        Assert.Equal(2, foreign.ExitCode);
        Assert.Contains("taken from Kafka cluster another", foreign.Error, StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task Unusual_records_of_every_codec_match_in_small_windows()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync("compare-odd.create", 2);
        await kafka.CreateTopicAsync("compare-odd.append", 2, "message.timestamp.type=LogAppendTime");
        using var backup = new SteppedBackup(kafka, _folder, SteppedBackup.Selecting("compare-odd."));
        Message<byte[]?, byte[]?>[] messages =
        [
            new(),
            new() { Key = [], Value = [] },
            new() { Value = new byte[600_000] },
            new()
            {
                Headers = new()
                {
                    { "a\0b", [1] },
                    { "", [] },
                    { "ü", null },
                    { "ü", [2] },
                },
            },
        ];
        TopicPartition[] targets = [new("compare-odd.create", 0), new("compare-odd.append", 1)];
        foreach (var codec in Enum.GetValues<CompressionType>())
        {
            using var producer = kafka.CreateProducer(new ProducerConfig { CompressionType = codec });
            await Task.WhenAll(
                from target in targets
                from message in messages
                select producer.ProduceAsync(target, message)
            );
            await backup.RunRoundAsync();
        }

        var report = await CompareAsync(kafka, new ComparisonLimits { Blocks = 3 });

        Assert.Empty(report.Findings);
        Assert.Equal(40, report.EqualRecords);
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Records_that_compaction_removed_are_counted()
    {
        const string Topic = "compare-compacted";
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync(
            Topic,
            1,
            "cleanup.policy=compact",
            "segment.ms=100",
            "min.cleanable.dirty.ratio=0"
        );
        await kafka.ProduceAsync(Topic, 0, "a:1", "b:1", "c:1");
        using var backup = new SteppedBackup(kafka, _folder, SteppedBackup.Selecting(Topic));
        await backup.RunRoundAsync();
        await Eventually.TrueAsync(
            async () =>
            {
                await kafka.ProduceAsync(Topic, 0, "a:2", "c:2");
                return kafka.Consume(Topic).Count(record => record.Offset < 3) == 1;
            },
            "the compaction"
        );

        var report = await CompareAsync(kafka, new ComparisonLimits());

        Assert.Equal((true, 1L, 2L), (report.IsMatch, report.EqualRecords, report.CompactedRecords));
    }

    private static List<string> RangesOf(ToolRun run)
    {
        using var json = JsonDocument.Parse(run.Output);
        return
        [
            .. from range in json.RootElement.GetProperty("cluster").GetProperty("ranges").EnumerateArray()
            select $"{range.GetProperty("problem")} {range.GetProperty("fromOffset")} {range.GetProperty("toOffset")}",
        ];
    }

    private Task<ToolRun> VerifyAsync(SourceKafka kafka, params string[] arguments) =>
        BackupCli.RunAsync([
            "verify",
            "--from",
            _folder.Location.Path!,
            "--against-cluster",
            "--bootstrap-servers",
            kafka.Connection.Bootstrap,
            .. arguments,
        ]);

    private async Task<ComparisonReport> CompareAsync(SourceKafka kafka, ComparisonLimits limits)
    {
        var reader = await BackupReader.OpenAsync(
            await BackupRepository.OpenAsync(_folder.Store, key: null, default),
            default
        );
        var checkpoint = await _folder.ReadCheckpointAsync();
        var source = new SourceReader(kafka.Client, limits, TimeProvider.System);
        return await new BackupComparison(reader, checkpoint, HistoryRange.Of(checkpoint.Topics), source).CompareAsync(
            default
        );
    }
}

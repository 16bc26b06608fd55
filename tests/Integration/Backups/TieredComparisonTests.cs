using Confluent.Kafka;
using GitOpsKafka.Backup.Comparison;
using GitOpsKafka.Backup.Format;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Compares a backup with a real broker that responds without records while its storage is slow.</summary>
public sealed class TieredComparisonTests
{
    private const string Tiered = "shop.archive";
    private const string Compacted = "shop.users";

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Empty_responses_are_no_match_and_hide_no_hole_in_another_topic()
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason("4.3.1");
        Skip.If(skipReason is not null, skipReason);
        var distribution = TestDependencies.Current.Kafka("4.3.1");
        using var storage = await TieredStorage.CreateAsync(distribution, default);
        var settings = storage.BrokerSettings;
        settings["broker.session.timeout.ms"] = "60000";
        await using var broker = await KafkaBroker.StartNewAsync(default, distribution, settings);
        using var kafka = new SourceKafka(broker.BootstrapServers);
        using var folder = new BackupFolder();
        using var backup = new SteppedBackup(kafka, folder, SteppedBackup.Selecting("shop."));
        await kafka.CreateTopicAsync(Compacted, 1, "cleanup.policy=compact");
        await kafka.CreateTopicAsync(
            Tiered,
            1,
            [.. TieredStorage.TopicSettings.Select(setting => $"{setting.Key}={setting.Value}")]
        );
        using var producer = kafka.CreateProducer(new ProducerConfig { BatchNumMessages = 100 });
        await SourceKafka.ProduceAsync(producer, Tiered, 0, Enumerable.Repeat(new string('x', 1000), 1500));
        await Eventually.TrueAsync(
            async () => (await backup.RunRoundAsync("all")).CompletedRequests.Count == 1,
            "the copy of the tiered topic"
        );
        await SourceKafka.ProduceAsync(producer, Compacted, 0, BackupHoles.Values(0, 500));
        var checkpoint = await BackupHoles.SkipAsync(folder, Compacted, nextOffset: 500);
        await Eventually.TrueAsync(
            () => Task.FromResult(TieredStorage.LocalLogStart(broker.DataFolder, Tiered, 0) > 0),
            "the deletion of the first local segment"
        );

        storage.SetReadDelay(TimeSpan.FromSeconds(2));
        Assert.Equal(
            [(Tiered, RangeProblem.NotCompared, 0L, 1500L), (Compacted, RangeProblem.Missing, 0L, 500L)],
            await CompareAsync()
        );

        storage.SetReadDelay(TimeSpan.FromMilliseconds(150));
        Assert.Equal([(Compacted, RangeProblem.Missing, 0L, 500L)], await CompareAsync());

        async Task<List<(string, RangeProblem, long, long)>> CompareAsync()
        {
            var repository = await BackupRepository.OpenAsync(folder.Store, key: null, default);
            var reader = await BackupReader.OpenAsync(repository, default);
            var limits = new ComparisonLimits { Timeout = TimeSpan.FromSeconds(15) };
            var source = new SourceReader(kafka.Client, limits, TimeProvider.System);
            var comparison = new BackupComparison(reader, checkpoint, HistoryRange.Of(checkpoint.Topics), source);
            var report = await comparison.CompareAsync(default);
            return [.. report.Findings.Select(range => (range.Topic, range.Problem, range.FromOffset, range.ToOffset))];
        }
    }
}

using Confluent.Kafka;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Tests.Integration.Backups;
using GitOpsKafka.Worker.Mirrors;

namespace GitOpsKafka.Tests.Integration.Mirrors;

/// <summary>
/// Compares the gaps that a mirror reports with what librdkafka reads in the target. The value of each record is its
/// offset in the source.
/// </summary>
[Trait("Category", "Soak")]
public sealed class MirrorGapTests
{
    private const string Orders = LegacyKafka.Topic;
    private const string Drafts = "orders.drafts";

    [SkippableTheory]
    [InlineData("4.3.1")]
    [InlineData("3.9.2")]
    public async Task Removed_records_and_a_recreated_topic_are_named_and_block_the_cutover(string sourceVersion)
    {
        var kafka = MirrorEnvironment.RequireKafka("4.3.1");
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason(sourceVersion)
            ?? TestDependencies.Current.ControlPlaneSkipReason;
        Skip.If(skipReason is not null, skipReason);
        await using var plane = await ControlPlane.StartAsync(default);
        var cutover = new CutoverStep(plane.Kubectl);
        await cutover.InstallAsync(SpecOf("running"));
        await using var legacy = await LegacyKafka.StartAsync(TestDependencies.Current.Kafka(sourceVersion));
        await using var broker = await KafkaBroker.StartNewAsync(default, kafka);
        await using var environment = new MirrorEnvironment(legacy.Broker, broker);
        using var source = new SourceKafka(legacy.Broker.BootstrapServers);
        using var target = new SourceKafka(broker.BootstrapServers);
        await FillSourceAsync(source);
        await environment.StartConnectAsync();
        await environment.SetSourceAsync(legacy.Connection);
        await environment.SetLoginAsync(legacy.LoginOf(LegacyKafka.Users[0]));
        var change = environment.CommitMirrorAsync(SpecOf("running"));
        await environment.MonitorUntilAsync(status => status.Connection is not null, "the Secret");
        await environment.MountSecretAsync();
        await change;
        Assert.True(await cutover.PassesAsync(await environment.MonitorUntilAsync(IsCaughtUp, "the copy")));

        // The source removes records that the stopped mirror has not copied, and copied ones that end with a marker.
        await environment.CommitMirrorAsync(SpecOf("stopped"));
        await ProduceAsync(source, Orders, 100, 1000);
        Assert.False(IsCaughtUp(await environment.MonitorUntilAsync(status => status.Lag == 1000, "the lag")));
        await source.Admin.DeleteRecordsAsync([new(Orders, 0, 1100), new(Orders, 1, Offset.End)]);
        await environment.MonitorUntilAsync(status => status.Gaps.Count > 0, "the gap");
        await environment.CommitMirrorAsync(SpecOf("running"));
        await ProduceAsync(source, Orders, 1100, 10);
        environment.RestartMonitor();
        await WaitForRecordAsync(target, Orders, 1109);
        var removed = await ExpectGapAsync(Orders, MirrorGapReason.Skipped, Missing(target, Orders, 20, 1110));
        Assert.Equal((100L, 1099L), (removed.FirstOffset, removed.LastOffset));

        // No monitor runs until the mirror has passed the gap.
        await environment.CommitMirrorAsync(SpecOf("stopped"));
        await WaitUntilStoppedAsync(environment);
        await ProduceAsync(source, Orders, 1110, 530);
        await source.Admin.DeleteRecordsAsync([new TopicPartitionOffset(Orders, 0, 1610)]);
        await environment.CommitMirrorAsync(SpecOf("running"));
        await WaitForRecordAsync(target, Orders, 1639);
        environment.RestartMonitor();
        await ExpectGapAsync(Orders, MirrorGapReason.Skipped, Missing(target, Orders, 1100, 1640));

        // The new topic is longer than the old one, so MirrorMaker resumes in it without any error.
        await environment.CommitMirrorAsync(SpecOf("stopped"));
        await WaitUntilStoppedAsync(environment);
        await source.DeleteTopicAsync(Drafts);
        await source.CreateTopicAsync(Drafts);
        await ProduceAsync(source, Drafts, 0, 80);
        await environment.MonitorUntilAsync(status => status.Gaps.Count > 0, "the new topic ID");
        await environment.CommitMirrorAsync(SpecOf("running"));
        await WaitForRecordAsync(target, Drafts, 79);
        environment.RestartMonitor();
        await ExpectGapAsync(Drafts, MirrorGapReason.TopicRecreated, Missing(target, Drafts, 0, 80));

        Assert.Equal(
            ["100-1099 Skipped", "1110-1609 Skipped", "0-49 TopicRecreated"],
            environment
                .Events.OfType<PlatformEvent.GapDetected>()
                .Select(gap => $"{gap.FirstOffset}-{gap.LastOffset} {gap.Reason}")
        );
        Assert.Equal(3, environment.Events.OfType<PlatformEvent.GapAccepted>().Count());

        var key = ResourceKey.Of("ExternalKafkaCluster", "streaming", "legacy");
        var observed = await MirrorRetentionReader.AddViewsAsync(
            environment,
            [key],
            ObservedState.Unknown,
            (_, failure) => Assert.Fail(failure.Message),
            default
        );
        var retention = observed.ViewsOf<RetentionView>()[key].Topics;
        Assert.Equal(new TopicRetention(86_400_000, IsOwn: true), retention[Orders]);
        Assert.Equal(new TopicRetention(604_800_000, IsOwn: false), retention[Drafts]);

        async Task<MirrorGap> ExpectGapAsync(string topic, MirrorGapReason reason, List<long> missing)
        {
            var reported = await environment.MonitorUntilAsync(
                status => status is { Lag: 0, Gaps.Count: > 0 },
                "a gap"
            );
            var gap = Assert.Single(reported.Gaps);
            Assert.Equal((topic, 0, reason), (gap.Topic, gap.Partition, gap.Reason));
            Assert.Equal((missing[0], missing[^1]), (gap.FirstOffset, gap.LastOffset));
            Assert.Equal(missing.Count, gap.LastOffset - gap.FirstOffset + 1);
            Assert.False(await cutover.PassesAsync(reported));

            await environment.ApproveAsync($"{reported.GapsId} until 2099-01-01");
            Assert.True(await cutover.PassesAsync(await environment.MonitorUntilAsync(IsCaughtUp, "the acceptance")));
            // A second check with the same offsets saves the ledger.
            await environment.MonitorUntilAsync(IsCaughtUp, "another check");
            return gap;
        }
    }

    private static string SpecOf(string state) =>
        $$"""
            {"connectRef": {"name": "mover"}, "sourceRef": {"kind": "ExternalKafkaCluster", "name": "legacy"},
             "topics": {"include": ["orders.*"]}, "groups": {"exclude": ["*"]}, "state": "{{state}}"}
            """;

    private static bool IsCaughtUp(KafkaMirrorStatus status) =>
        status.Conditions.Any(condition => condition is { Type: MirrorChecks.CaughtUp, Status: "True" });

    /// <summary>
    /// Writes a partition that starts at offset 20, one with a transaction, and the topic to recreate.
    /// </summary>
    private static async Task FillSourceAsync(SourceKafka source)
    {
        await ProduceAsync(source, Orders, 0, 100);
        await source.Admin.DeleteRecordsAsync([new TopicPartitionOffset(Orders, 0, 20)]);
        await source.ProduceAsync(Drafts, 0, Enumerable.Repeat("-1", 50));
        using var producer = source.CreateTransactionalProducer("checkout");
        producer.BeginTransaction();
        await SourceKafka.ProduceAsync(producer, Orders, 1, "0", "1");
        producer.CommitTransaction(SourceKafka.Timeout);
    }

    private static Task ProduceAsync(SourceKafka source, string topic, int from, int count) =>
        source.ProduceAsync(topic, 0, Enumerable.Range(from, count).Select(offset => $"{offset}"));

    private static Task WaitUntilStoppedAsync(MirrorEnvironment environment) =>
        Eventually.TrueAsync(
            async () =>
                (await environment.ConnectApi.DescribeConnectorsAsync(default)).Values.All(view => view.Tasks.IsEmpty),
            "the tasks to stop"
        );

    private static Task WaitForRecordAsync(SourceKafka target, string topic, int offset) =>
        Eventually.TrueAsync(
            () => Task.Run(() => Missing(target, topic, offset, offset + 1).Count == 0),
            $"record {offset} of {topic}"
        );

    /// <summary>Returns the source offsets in a range whose records the target lacks.</summary>
    private static List<long> Missing(SourceKafka target, string topic, int from, int to)
    {
        var values = target.Consume(topic).Select(record => record.Value).ToHashSet(StringComparer.Ordinal);
        return
        [
            .. Enumerable
                .Range(from, to - from)
                .Where(offset => !values.Contains($"{offset}"))
                .Select(offset => (long)offset),
        ];
    }
}

using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Simulation.Generated.Crashes;
using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

public sealed class TopicSizeTests
{
    private static readonly Baseline ThreeBrokers = Baselines.Get("three-brokers");

    [Fact]
    public void Status_shows_the_size_of_a_new_topic_that_a_lagging_broker_does_not_report() =>
        AssertStatusIsCurrent(
            ThreeBrokers.Manifests.Without(ThreeBrokers.SubjectOf(KafkaTopic.KindName)!),
            ThreeBrokers.Manifests,
            "create-topic"
        );

    [Theory]
    [InlineData("partitions", 4, 5, "add-partitions")]
    [InlineData("replicationFactor", 3, 2, "reassign")]
    public void Status_shows_a_new_size_that_a_lagging_broker_does_not_report(
        string field,
        int from,
        int to,
        string operation
    ) => AssertStatusIsCurrent(WithTopicField(field, from), WithTopicField(field, to), operation);

    [Fact]
    public void Status_keeps_a_removed_factor_that_a_lagging_broker_does_not_report()
    {
        HistoryStep[] steps =
        [
            new("install", WithTopicField("replicationFactor", 2).ToFiles()),
            new("raise", WithTopicField("replicationFactor", 3).ToFiles()),
            new("remove", WithTopicField("replicationFactor", null).ToFiles()),
        ];
        var sweep = new WorkloadSweep(new Workload("raise", Prerequisites.For(steps), [steps[0]], steps[1], steps[2]));
        var write = sweep.Writes.First(recorded => recorded.Write.Operation == "alter-topic").Write;

        var (failures, _) = sweep.Run(new Fault.KafkaLagsAtNextCommit(write));

        Assert.Empty(failures);
    }

    [Fact]
    public void Change_waits_for_a_lagging_broker_that_still_reports_its_throttle() =>
        AssertStatusIsCurrent(
            WithTopicField("replicationFactor", 2),
            WithTopicField("replicationFactor", 3),
            "alter-topic",
            skippedWrites: 1
        );

    private static ManifestSet WithTopicField(string field, int? value)
    {
        var topic = ThreeBrokers.Manifests.Get(ThreeBrokers.SubjectOf(KafkaTopic.KindName)!);
        if (value is null)
            topic["spec"]!.AsObject().Remove(field);
        else
            topic["spec"]![field] = value;
        return ThreeBrokers.Manifests.With(topic);
    }

    private static void AssertStatusIsCurrent(
        ManifestSet before,
        ManifestSet after,
        string operation,
        int skippedWrites = 0
    )
    {
        HistoryStep[] steps = [new("install", before.ToFiles()), new("resize", after.ToFiles())];
        var sweep = new WorkloadSweep(new Workload("resize", Prerequisites.For(steps), [steps[0]], steps[1], null));
        var write = sweep
            .Writes.Where(recorded => recorded.Write.Operation == operation)
            .ElementAt(skippedWrites)
            .Write;

        var (failures, _) = sweep.Run(new Fault.KafkaLags(write));

        Assert.Empty(failures);
    }
}

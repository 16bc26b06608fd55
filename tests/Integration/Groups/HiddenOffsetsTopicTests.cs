using GitOpsKafka.Adapters.Kafka.Admin;
using GitOpsKafka.Tests.Integration.Backups;

namespace GitOpsKafka.Tests.Integration.Groups;

[Collection(SharedCaptureBrokers.Collection)]
public sealed class HiddenOffsetsTopicTests(SharedCaptureBrokers brokers)
{
    private const string Name = "hidden-offsets";

    /// <summary>A reset records these offsets, so that it can be undone.</summary>
    [SkippableFact]
    public async Task Position_of_a_group_is_read_although_the_offsets_topic_is_hidden()
    {
        var kafka = (await brokers.GetAsync()).Kafka;
        await kafka.CreateTopicAsync(Name);
        await kafka.ProduceAsync(Name, 0, "a", "b");
        await kafka.CommitAsync(Name, Name, 0, 1);
        await using var proxy = RewritingProxy.WithHiddenOffsetsTopic(kafka.Connection.Bootstrap);
        using var admin = new KafkaAdmin(proxy.Address, TimeSpan.FromSeconds(30));

        var known = await admin.DescribeGroupPositionAsync(Name, isShareGroup: false, default);
        var unknown = await admin.DescribeGroupPositionAsync($"{Name}-new", isShareGroup: false, default);

        Assert.Equal(1, Assert.Single(known.Offsets).Value.Offset);
        Assert.Empty(unknown.Offsets);
    }
}

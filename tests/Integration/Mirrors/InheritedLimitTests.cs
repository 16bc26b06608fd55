using GitOpsKafka.Adapters.Kafka.Admin;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Integration.Mirrors;

public sealed class InheritedLimitTests
{
    [SkippableFact]
    public async Task Retention_includes_the_size_limit_and_the_compaction_that_a_topic_inherits()
    {
        await using var broker = await KafkaBroker.StartNewAsync(default, MirrorEnvironment.RequireKafka("4.3.1"));
        using var admin = new KafkaAdmin(broker.BootstrapServers, TimeSpan.FromSeconds(30));
        await admin.CreateTopicAsync("orders", 1, 1, new Dictionary<string, string>(), default);
        var defaults = new Dictionary<string, string?>
        {
            ["log.retention.bytes"] = "1000000",
            ["log.cleanup.policy"] = "compact,delete",
        };

        await admin.AlterBrokerConfigAsync(null, defaults, default);

        var expected = new RetentionLimits(TimeSpan.FromDays(7), 1_000_000, Compacts: true);
        await Eventually.TrueAsync(
            async () =>
                (await admin.DescribeRetentionAsync(["orders"], default)).GetValueOrDefault("orders") == expected,
            "Kafka to report the inherited limits",
            TimeSpan.FromSeconds(30)
        );
        Assert.Empty(await admin.DescribeRetentionAsync(["missing"], default));
    }
}

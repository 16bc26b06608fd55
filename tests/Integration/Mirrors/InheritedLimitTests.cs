using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Tests.Integration.Bus;

namespace GitOpsKafka.Tests.Integration.Mirrors;

[Collection(ProxiedBrokerCollection.Name)]
public sealed class InheritedLimitTests(ProxiedBroker kafka)
{
    private const string Topic = "inheriting";

    [SkippableFact]
    public async Task Retention_includes_the_size_limit_and_the_compaction_that_a_topic_inherits()
    {
        Skip.If(kafka.SkipReason is not null, kafka.SkipReason);
        using var admin = new KafkaAdmin(kafka.Proxy.Address, TimeSpan.FromSeconds(30));
        await admin.CreateTopicAsync(Topic, 1, 1, new Dictionary<string, string>(), default);
        var expected = new RetentionLimits(TimeSpan.FromDays(7), 1_000_000, Compacts: true);
        try
        {
            await SetDefaultsAsync(admin, "1000000", "compact,delete");

            await Eventually.TrueAsync(
                async () => await ReadLimitsAsync(admin) == expected,
                "Kafka to report the inherited limits",
                TimeSpan.FromSeconds(30)
            );
            Assert.Empty(await admin.DescribeRetentionAsync(["missing"], default));
        }
        finally
        {
            // The topics of later tests on this broker must not inherit these limits.
            await SetDefaultsAsync(admin, bytes: null, policy: null);
            await Eventually.TrueAsync(
                async () => await ReadLimitsAsync(admin) is { Compacts: false },
                "Kafka to remove the limits"
            );
        }
    }

    private static Task SetDefaultsAsync(KafkaAdmin admin, string? bytes, string? policy) =>
        admin.AlterBrokerConfigAsync(
            null,
            new Dictionary<string, string?> { ["log.retention.bytes"] = bytes, ["log.cleanup.policy"] = policy },
            default
        );

    private static async Task<RetentionLimits?> ReadLimitsAsync(KafkaAdmin admin) =>
        (await admin.DescribeRetentionAsync([Topic], default)).GetValueOrDefault(Topic);
}

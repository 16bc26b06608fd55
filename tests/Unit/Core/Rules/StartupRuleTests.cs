using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Support.Rules;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

/// <summary>Tests the startup rules for releases and images that the differential test cannot run.</summary>
public sealed class StartupRuleTests
{
    [Theory]
    [InlineData("3.9.0", false)]
    [InlineData("3.9.2", false)]
    [InlineData("4.0.0", true)]
    [InlineData("4.1.1", true)]
    [InlineData("4.3.7", true)]
    [InlineData("5.1.0", true)]
    public void Heartbeat_must_be_shorter_than_the_session_from_Kafka_4(string version, bool isDenied)
    {
        var cluster = Prod.Version(version)
            .Set(
                ("group.consumer.heartbeat.interval.ms", "45000"),
                ("group.consumer.max.heartbeat.interval.ms", "45000")
            );

        Assert.Equal(isDenied, Denials(cluster).Contains("KC-117"));
    }

    [Theory]
    [InlineData("4.3.1", null, true)]
    [InlineData("4.3.1", "registry.example.com/kafka:4.3.1", false)]
    [InlineData("4.9.0", null, false)]
    public void Unknown_Kafka_class_is_denied_only_in_a_known_image(string version, string? image, bool isDenied)
    {
        var cluster = Prod.Version(version).Set(("replica.selector.class", "org.apache.kafka.common.replica.Nearest"));

        Assert.Equal(isDenied, Denials(cluster with { Spec = cluster.Spec with { Image = image } }).Contains("KC-118"));
    }

    [Fact]
    public void Value_from_a_config_provider_is_not_parsed()
    {
        var cluster = Prod.Set(("max.connections.per.ip.overrides", "${env:LIMITS}"));

        Assert.Equal(["KC-118"], Denials(cluster));
        Assert.Empty(Denials(cluster.Set(("config.providers", "env"))));
    }

    [Fact]
    public void Value_of_the_wrong_type_is_reported_once()
    {
        var cluster = Prod.Set(
            ("log.cleaner.min.compaction.lag.ms", "1000"),
            ("log.cleaner.max.compaction.lag.ms", "0")
        );

        Assert.Equal(["KC-053"], Denials(cluster));
    }

    [Fact]
    public void Live_conflict_warns_until_one_of_its_values_changes()
    {
        var live = Prod.Set(("log.cleaner.min.compaction.lag.ms", "1000"), ("log.cleaner.max.compaction.lag.ms", "10"));

        Assert.True(RuleSet.Validate(Update(live, live.Set(("num.io.threads", "16")))).IsAllowed);
        Assert.False(RuleSet.Validate(Update(live, live.Set(("log.cleaner.max.compaction.lag.ms", "20")))).IsAllowed);
    }

    private static string[] Denials(KafkaCluster cluster) =>
        [.. RuleSet.Validate(Create(cluster)).Denials.Select(violation => violation.RuleId)];
}

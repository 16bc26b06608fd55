using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Mirrors;

public sealed class InheritedRetentionTests
{
    private const long Week = 604_800_000;

    [Theory]
    [InlineData("{}", false, null)]
    [InlineData("""{"log.retention.hours": 24}""", false, "is 1d in the target but 7d in the source")]
    [InlineData("""{"log.retention.bytes": 1000000}""", false, "orders.v1 would inherit retention.bytes=1000000")]
    [InlineData("""{"log.retention.bytes": 1000000}""", true, "a later topic would inherit retention.bytes=1000000")]
    [InlineData("""{"log.cleanup.policy": "compact"}""", false, "orders.v1 would inherit cleanup.policy=compact")]
    [InlineData("""{"log.retention.bytes": 2000000}""", false, null)]
    public void New_copy_must_not_inherit_a_limit_of_the_target(string config, bool decidesItsSize, string? expected)
    {
        var topic = new TopicRetention(Week, IsOwn: false) { Bytes = 2_000_000, HasOwnBytes = decidesItsSize };

        var loss = MirrorRetention.FindInheritedLoss(
            (KafkaMirror)World.Mirror().Value,
            new MirrorConnection { Target = "orders" },
            (KafkaCluster)World.Cluster(config: config).Value,
            new RetentionView(new Dictionary<string, TopicRetention> { ["orders.v1"] = topic }),
            new RetentionView(new Dictionary<string, TopicRetention>()),
            running: null
        );

        Assert.Equal(expected is null, loss is null);
        Assert.Contains(expected ?? "", loss ?? "", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("orders.v1")]
    [InlineData("refunds")]
    public void Copy_must_not_inherit_a_size_limit_that_was_set_by_hand(string inTarget)
    {
        var topic = new TopicRetention(Week, IsOwn: true);

        var loss = MirrorRetention.FindInheritedLoss(
            (KafkaMirror)World.Mirror().Value,
            new MirrorConnection { Target = "orders" },
            (KafkaCluster)World.Cluster().Value,
            new RetentionView(new Dictionary<string, TopicRetention> { ["orders.v1"] = topic }),
            new RetentionView(new Dictionary<string, TopicRetention> { [inTarget] = topic with { Bytes = 1000 } }),
            running: null
        );

        Assert.Contains("would inherit retention.bytes=1000 ", loss, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("orders.*", """{"log.retention.hours": 24}""", true)]
    [InlineData("orders.*", "{}", false)]
    [InlineData("orders.v1", """{"log.retention.hours": 24}""", false)]
    [InlineData("orders.v1", """{"log.retention.bytes": 1000000}""", false)]
    public void Pattern_must_not_give_a_later_topic_a_limit_of_the_target(string topics, string config, bool waits)
    {
        var mirror = (KafkaMirror)World.Mirror().Value;
        var inSource = new TopicRetention(Week, IsOwn: false);
        var declared = new TopicRetention(Week, IsOwn: true) { HasOwnBytes = true };

        var loss = MirrorRetention.FindInheritedLoss(
            mirror with
            {
                Spec = mirror.Spec with { Topics = new() { Include = [topics] } },
            },
            new MirrorConnection { Target = "orders" },
            (KafkaCluster)World.Cluster(config: config).Value,
            new RetentionView(new Dictionary<string, TopicRetention> { ["orders.v1"] = inSource }),
            new RetentionView(new Dictionary<string, TopicRetention> { ["orders.v1"] = declared }),
            running: null
        );

        Assert.Equal(waits, loss is not null);
    }

    [Theory]
    [InlineData(2_000_000, Week, "source", false)]
    [InlineData(2_000_000, Week - 1, "source", true)]
    [InlineData(2_000_000, Week - 1, "target", false)]
    [InlineData(1_000_000, Week, "source", true)]
    [InlineData(1_000_000, Week, "target", false)]
    public void Copy_that_inherited_a_limit_is_short_lived_unless_the_mirror_accepts_it(
        long bytes,
        long inTarget,
        string defaultsFrom,
        bool isShortLived
    )
    {
        var mirror = (KafkaMirror)World.Mirror().Value;
        var settings = new Dictionary<string, ConfigValue> { ["use.defaults.from"] = new(defaultsFrom) };

        var found = ShortLivedCopies.Find(
            mirror with
            {
                Spec = mirror.Spec with { Config = settings },
            },
            (KafkaCluster)World.Cluster().Value,
            new RetentionView(
                new Dictionary<string, TopicRetention> { ["orders.v1"] = new(Week, IsOwn: false) { Bytes = 2_000_000 } }
            ),
            new RetentionView(
                new Dictionary<string, TopicRetention> { ["orders.v1"] = new(inTarget, IsOwn: false) { Bytes = bytes } }
            ),
            new World().Observed
        );

        Assert.Equal(isShortLived, found.Contains("orders.v1"));
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void Compacted_copy_is_short_lived_unless_the_source_compacts_too(bool inSource, bool isShortLived)
    {
        var found = ShortLivedCopies.Find(
            (KafkaMirror)World.Mirror().Value,
            (KafkaCluster)World.Cluster().Value,
            ViewOf(inSource),
            ViewOf(compacts: true),
            new World().Observed
        );

        Assert.Equal(isShortLived, found.Contains("orders.v1"));

        static RetentionView ViewOf(bool compacts) =>
            new(
                new Dictionary<string, TopicRetention>
                {
                    ["orders.v1"] = new(Week, IsOwn: false) { Compacts = compacts },
                }
            );
    }

    [Fact]
    public void Gap_reasons_keep_the_numbers_that_stored_ledgers_have() =>
        Assert.Equal(
            ["Skipped", "TopicRecreated", "LogTruncated", "TopicDeleted", "Unverified"],
            Enumerable.Range(0, 5).Select(number => $"{(MirrorGapReason)number}")
        );
}

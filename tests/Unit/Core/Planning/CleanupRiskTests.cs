namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>Tests which configuration changes a plan rates as data loss.</summary>
public sealed class CleanupRiskTests
{
    private const string Compact = "cleanup.policy=compact";
    private const string Sized = "retention.bytes=1073741824";

    /// <summary>The configuration before and after a commit, and the loss that the plan names.</summary>
    public static TheoryData<string, string, string?> TopicChanges { get; } =
        new()
        {
            { "", "retention.ms=60000", "retention.ms 7d → 1m" },
            { "", "retention.ms=2592000000", null },
            { "retention.ms=-1", "", "retention.ms unlimited → 7d" },
            { "retention.ms=60000", "", null },
            { "retention.ms=60000", "retention.ms=-1", null },
            { "", "retention.bytes=1073741824", "retention.bytes unlimited → 1Gi" },
            { "", Compact, "cleanup.policy delete → compact" },
            { Compact, "", "cleanup.policy compact → delete" },
            { Compact, "cleanup.policy=compact,delete", "cleanup.policy compact → compact,delete" },
            { Compact, "retention.ms=-1", null },
            { "cleanup.policy=compact,delete", Compact, null },
            { Compact, $"{Compact} retention.ms=60000", null },
            { Compact, $"{Compact} delete.retention.ms=1000", "delete.retention.ms 1d → 1s" },
            { Compact, $"{Compact} max.compaction.lag.ms=3600000", null },
            { Compact, $"{Compact} min.cleanable.dirty.ratio=0.1", null },
            { $"{Compact} min.compaction.lag.ms=3600000", Compact, "min.compaction.lag.ms 1h → 0ms" },
            { "", "delete.retention.ms=1000", null },
            { "", "segment.ms=3600000", null },
            { "remote.storage.enable=true", "remote.storage.enable=false", "remote.storage.enable true → false" },
            { "", "segment.index.bytes=1024", null },
            { "", "segment.jitter.ms=3600000", null },
            { "message.timestamp.type=LogAppendTime", "", null },
            { Sized, $"{Sized} compression.type=uncompressed", null },
            { "min.insync.replicas=2", "", null },
            { "min.insync.replicas=3", "min.insync.replicas=2", null },
            { "remote.storage.enable=true", "remote.storage.enable=true local.retention.ms=1000", null },
            { "", "retention.local.target.ms=1000", "the unknown key retention.local.target.ms" },
        };

    [Theory]
    [MemberData(nameof(TopicChanges))]
    public void Topic_change_has_the_same_risk_with_and_without_Kafka(string before, string after, string? loss)
    {
        var world = new World().Has(World.Cluster()).Has(World.Topic(config: Json(before)));
        world.HasInGit(World.Topic(config: Json(after)));
        var fromManifests = TopicChange(world);

        var fromKafka = TopicChange(world.HasTopic("orders.v1", 6, [.. Parse(before).Select(ToTuple)]));

        Assert.All([fromManifests, fromKafka], change =>
        {
            Assert.Equal(loss, change.DataLoss);
            var published = change.Effects.Max(effect => EffectData.Of(effect).Risk);
            Assert.Equal(loss is null ? RiskClass.Safe : RiskClass.DataLoss, published);
        });

        static (string, string) ToTuple(KeyValuePair<string, string> setting) => (setting.Key, setting.Value);
    }

    [Theory]
    [InlineData("", "unclean.leader.election.enable=true")]
    [InlineData("min.insync.replicas=2", "min.insync.replicas=1")]
    [InlineData("flush.messages=1", "")]
    public void Weaker_durability_is_no_data_loss(string before, string after)
    {
        var world = new World().Has(World.Cluster()).Has(World.Topic(config: Json(before)));

        var change = TopicChange(world.HasInGit(World.Topic(config: Json(after))));

        Assert.Equal((RiskClass.Durability, null), (change.Risk, change.DataLoss));
    }

    [Fact]
    public void Topic_is_compared_with_the_defaults_of_its_cluster()
    {
        var world = new World().Has(World.Cluster(config: Json("log.retention.hours=-1"))).Has(World.Topic());

        world.HasInGit(World.Topic(config: Json("retention.ms=2592000000")));

        Assert.Equal("retention.ms unlimited → 30d", TopicChange(world).DataLoss);
    }

    [Fact]
    public void Correction_of_drift_that_lowers_the_retention_is_data_loss()
    {
        var world = new World().Has(World.Cluster()).Has(World.Topic()).HasInGit(World.Topic());

        world.HasTopic("orders.v1", 6, ("retention.ms", "-1"));

        Assert.Equal("retention.ms unlimited → 7d", TopicChange(world).DataLoss);
    }

    [Theory]
    [InlineData("log.retention.hours=24", "the topic defaults retention.ms 7d → 1d")]
    [InlineData("log.retention.hours=24 log.retention.ms=-1", null)]
    [InlineData("log.cleaner.delete.retention.ms=0", "the topic defaults delete.retention.ms 1d → 0ms")]
    [InlineData("num.io.threads=16", null)]
    [InlineData("log.retention.check.interval.ms=60000", null)]
    public void Lower_default_of_a_cluster_is_data_loss(string config, string? loss)
    {
        var world = new World().Has(World.Cluster()).HasNodesOf(World.Cluster());

        var change = Assert.Single(world.HasInGit(World.Cluster(config: Json(config))).Plan().Changes);

        Assert.Equal((loss, loss is not null), (change.DataLoss, change.Risk == RiskClass.DataLoss));
    }

    [Theory]
    [InlineData("log.cleaner.enable=false", "log.cleaner.enable false → true")]
    [InlineData("log.cleaner.threads=0", "log.cleaner.threads 0 → 1")]
    [InlineData("log.retention.check.interval.ms=86400000", "log.retention.check.interval.ms 1d → 5m")]
    public void End_of_a_suspended_cleanup_is_data_loss(string config, string loss)
    {
        var live = World.Cluster(config: Json(config));
        var world = new World().Has(live).HasNodesOf(live).HasInGit(World.Cluster());

        Assert.Equal(loss, Assert.Single(world.Plan().Changes).DataLoss);
    }

    [Theory]
    [InlineData("-1", "24", "retention.ms 14d → 1d")]
    [InlineData("168", "720", "retention.ms 14d → 7d until the cluster has its new defaults")]
    [InlineData("720", "1440", null)]
    public void Topic_that_inherits_a_changing_default_is_compared_with_both_values(
        string before,
        string after,
        string? loss
    )
    {
        var world = new World()
            .Has(World.Cluster(config: Json($"log.retention.hours={before}")))
            .Has(World.Topic(config: Json("retention.ms=1209600000")))
            .HasInGit(World.Cluster(config: Json($"log.retention.hours={after}")), World.Topic());

        Assert.Equal(loss, TopicChange(world).DataLoss);
        Assert.Equal(loss, TopicChange(world.HasTopic("orders.v1", 6, ("retention.ms", "1209600000"))).DataLoss);
    }

    [Fact]
    public void Correction_of_a_retention_that_was_raised_on_the_brokers_is_data_loss()
    {
        var raised = new BrokerSetting(PerBroker: null, ClusterWide: "-1", Static: null);
        var cluster = World.Cluster(config: Json("log.retention.ms=3600000"));
        var world = new World().Has(cluster).HasNodesOf(cluster).HasInGit(cluster);

        world.HasSetting("log.retention.ms", raised, raised, raised);

        Assert.Equal("the topic defaults retention.ms unlimited → 1h", Assert.Single(world.Plan().Changes).DataLoss);
    }

    [Theory]
    [InlineData("2592000000", "retention.ms default → 30d")]
    [InlineData("-1", null)]
    public void First_limit_on_an_external_cluster_may_be_below_its_default(string retention, string? loss)
    {
        var topic = ExternalWorld.Topic($"\"config\":{Json($"retention.ms={retention}")}");

        Assert.Equal(loss, new ExternalWorld().HasTopic().HasInGit(topic).Change().DataLoss);
    }

    private static Change TopicChange(World world) =>
        world.Plan().Changes.Single(change => change.Key == World.OrdersTopic);

    private static Dictionary<string, string> Parse(string config) =>
        config
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(setting => setting.Split('='))
            .ToDictionary(parts => parts[0], parts => parts[1]);

    private static string Json(string config) => JsonSerializer.Serialize(Parse(config));
}

using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Planning.Clusters;

/// <summary>Tests dynamic configuration, which running brokers apply without a restart.</summary>
public sealed class SettingPlanningTests
{
    private const string Threads = "num.io.threads";

    private static readonly DesiredResource Plain = World.Cluster();

    private static BrokerSetting StaticValue(string value) => new(null, null, value);

    [Fact]
    public void Dynamic_setting_that_changes_in_Git_is_applied_without_a_restart()
    {
        var before = World.Cluster(config: """{"num.io.threads":8}""");
        var change = SingleChange(
            Changing(World.Cluster(config: """{"num.io.threads":16}"""), before)
                .HasSetting(Threads, StaticValue("8"), StaticValue("8"), StaticValue("8"))
        );

        Assert.Equal("reconfigure without restart: num.io.threads 8 → 16", ReconfigureEffect(change)?.Describe());
        Assert.DoesNotContain(change!.Effects, effect => effect is ClusterEffect.RestartNodes);
        Assert.Contains(change.Effects, effect =>
            effect.Describe().StartsWith("update ConfigMap/streaming/orders-brokers-config", StringComparison.Ordinal)
        );
        Assert.DoesNotContain(change.Effects, effect =>
            effect.Describe().Contains("StatefulSet", StringComparison.Ordinal)
        );
        Assert.IsType<Cause.FromCommit>(change.Cause);
        Assert.Equal(RiskClass.Safe, change.Risk);
    }

    [Fact]
    public void Commit_with_dynamic_and_static_settings_reconfigures_first_and_restarts_once()
    {
        var change = SingleChange(
            Changing(World.Cluster(config: """{"num.io.threads":16,"log.retention.hours":72}"""), Plain)
                .HasSetting("broker.id", StaticValue("0"), StaticValue("1"), StaticValue("2"))
        );

        Assert.IsType<ClusterEffect.Reconfigure>(change!.Effects[^2]);
        Assert.Equal(6, Assert.IsType<ClusterEffect.RestartNodes>(change.Effects[^1]).Pods.Length);
    }

    [Theory]
    [InlineData("1", false)]
    [InlineData("2", false)]
    [InlineData("3", true)]
    public void Brokers_restart_only_if_their_default_factor_exceeds_the_brokers(string factor, bool restarts)
    {
        var world = InSync(World.Cluster(brokers: 2))
            .HasSetting("transaction.state.log.replication.factor", StaticValue(factor), StaticValue(factor));

        var restart = SingleChange(world)?.Effects.OfType<ClusterEffect.RestartNodes>().Single();

        Assert.Equal(restarts ? ["orders-brokers-0", "orders-brokers-1"] : [], restart?.Pods.ToArray() ?? []);
    }

    [Fact]
    public void Brokers_that_already_have_the_value_are_not_reconfigured() =>
        Assert.Null(
            SingleChange(
                InSync(World.Cluster(config: """{"num.io.threads":16,"log.cleaner.io.buffer.load.factor":"0.90"}"""))
                    .HasSetting(Threads, StaticValue("16"), StaticValue(" 16"), new BrokerSetting(null, "16", "8"))
                    .HasSetting("log.cleaner.io.buffer.load.factor", StaticValue("0.9"))
            )
        );

    [Fact]
    public void Manual_override_is_drift_and_is_removed()
    {
        var change = SingleChange(
            InSync(Plain).HasSetting(Threads, new BrokerSetting(null, "12", null), new BrokerSetting(null, "12", null))
        );

        Assert.IsType<Cause.FromDrift>(change!.Cause);
        Assert.Equal(ChangeOperation.Restore, change.Operation);
        Assert.Equal("kafka.config[num.io.threads]: \"12\" → absent", Assert.Single(change.Deltas).ToString());
        Assert.Equal(
            [new SettingChange(null, Threads, "12", null, null)],
            ReconfigureEffect(change)!.Changes.AsEnumerable()
        );
    }

    [Fact]
    public void Manual_override_on_one_broker_is_removed_from_that_broker_only()
    {
        var change = SingleChange(
            InSync(World.Cluster(config: """{"num.io.threads":16}"""))
                .HasSetting(Threads, StaticValue("16"), new BrokerSetting("2", null, "16"))
        );

        Assert.Equal(
            "kafka.brokers[1].config[num.io.threads]: \"2\" → absent",
            Assert.Single(change!.Deltas).ToString()
        );
        Assert.Equal(
            [new SettingChange(1, Threads, "2", null, null)],
            ReconfigureEffect(change)!.Changes.AsEnumerable()
        );
    }

    [Theory]
    [InlineData(
        "min.insync.replicas",
        "2",
        null,
        "1",
        "Kafka's default must override the old value in the configuration files."
    )]
    [InlineData(
        "message.max.bytes",
        "2000000",
        "2000000",
        "1048588",
        "Kafka's default must also replace an earlier dynamic value."
    )]
    [InlineData(
        "message.max.bytes",
        null,
        "2000000",
        null,
        "The dynamic value must be deleted if no configuration file has the setting."
    )]
    [InlineData(
        "min.insync.replicas",
        null,
        "2",
        "1",
        "Kafka does not allow this setting to be deleted, so its default must be set."
    )]
    public void Setting_that_is_removed_from_Git_returns_to_its_default(
        string name,
        string? staticValue,
        string? clusterWide,
        string? expected,
        string because
    )
    {
        var change = Assert.Single(
            ReconfigureEffect(
                SingleChange(InSync(Plain).HasSetting(name, new BrokerSetting(null, clusterWide, staticValue)))
            )!.Changes
        );

        Assert.True(expected == change.After, because);
        Assert.Null(change.Broker);
    }

    [Fact]
    public void Removed_setting_without_a_simple_default_restarts_the_brokers_whose_file_has_it()
    {
        var world = InSync(Plain)
            .HasSetting(
                "log.retention.ms",
                new BrokerSetting(null, "5000", "5000"),
                new BrokerSetting(null, "5000", null)
            );

        var effects = SingleChange(world)!.Effects;
        Assert.Equal(
            [
                "reconfigure without restart: log.retention.ms 5000 → <default>",
                "restart orders-brokers-0 because of spec.config[log.retention.ms]",
            ],
            effects.Select(effect => effect.Describe())
        );
    }

    [Theory]
    [InlineData(8, 64, "16")]
    [InlineData(32, 64, "64")]
    [InlineData(8, 2, "4")]
    [InlineData(8, 4, "4")]
    public void Thread_count_at_most_doubles_or_halves_in_one_step(int current, int desired, string next) =>
        Assert.Equal(
            new SettingChange(null, Threads, $"{current}", $"{desired}", next),
            Assert.Single(
                ReconfigureEffect(
                    SingleChange(
                        InSync(World.Cluster(config: $$"""{"num.io.threads":{{desired}}}"""))
                            .HasSetting(Threads, StaticValue($"{current}"))
                    )
                )!.Changes
            )
        );

    [Theory]
    [InlineData("listeners")]
    [InlineData("ssl.keystore.password")]
    [InlineData("leader.replication.throttled.rate")]
    [InlineData("log.retention.hours")]
    public void Reserved_and_static_settings_are_not_reconfigured(string name) =>
        Assert.Null(SingleChange(InSync(Plain).HasSetting(name, new BrokerSetting("1", "1", "1"))));

    [Fact]
    public void Different_Kafka_cluster_at_the_same_address_is_not_reconfigured() =>
        Assert.Null(
            SingleChange(InSync(Plain).HasSetting(Threads, new BrokerSetting(null, "12", null)).HasForeignClusterId())
        );

    private static World InSync(DesiredResource cluster) => Changing(cluster, cluster);

    private static World Changing(DesiredResource desired, DesiredResource live) =>
        new World().HasInGit(desired).Has(live).HasNodesOf(live);

    private static Change? SingleChange(World world) => world.Plan().Changes.SingleOrDefault();

    private static ClusterEffect.Reconfigure? ReconfigureEffect(Change? change) =>
        change?.Effects.OfType<ClusterEffect.Reconfigure>().SingleOrDefault();
}

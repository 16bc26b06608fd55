using System.Text.RegularExpressions;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Unit.Core.Mirrors;

public sealed class MirrorSettingsTests
{
    private static readonly MirrorConnection Connection = new()
    {
        Revision = "1a",
        Settings = ["source.cluster.sasl.jaas.config"],
        Target = "prod",
        StorageTopics = ["etl-configs"],
    };

    [Fact]
    public void Connectors_write_nothing_to_the_source_and_leave_configuration_and_ACLs_to_Git()
    {
        var (source, checkpoints) = Configs(MirrorCases.Legacy);

        Assert.Equal("target", source["offset-syncs.topic.location"]);
        Assert.Equal("target", checkpoints["offset-syncs.topic.location"]);
        Assert.Equal("false", source["consumer.allow.auto.create.topics"]);
        Assert.Equal("false", source["sync.topic.configs.enabled"]);
        Assert.Equal("false", source["sync.topic.acls.enabled"]);
        Assert.Equal(
            "${secrets:/var/lib/kafka/secrets/legacy-mirror:source.cluster.sasl.jaas.config}",
            checkpoints["source.cluster.sasl.jaas.config"]
        );
    }

    [Fact]
    public void Config_that_bypassed_the_rules_cannot_replace_managed_settings_or_read_a_Secret()
    {
        var config = Samples.Config(
            ("offset-syncs.topic.location", "source"),
            ("offset.lag.max", "${secrets:legacy-mirror:source.cluster.sasl.jaas.config}"),
            ("refresh.topics.interval.seconds", "5")
        );

        var (source, _) = Configs(MirrorCases.Change(spec => spec with { Config = config }));

        Assert.Equal("target", source["offset-syncs.topic.location"]);
        Assert.False(source.ContainsKey("offset.lag.max"));
        Assert.Equal("5", source["refresh.topics.interval.seconds"]);
    }

    [Theory]
    [InlineData("billing, eu", "billing")]
    [InlineData("${secrets:legacy-mirror:password}", "")]
    [InlineData("a.b|c", "c")]
    [InlineData("küche (1)", "küche 1")]
    [InlineData(@"\d+", "1")]
    public void Group_name_stays_text(string name, string other)
    {
        var groups = new NameSelection { Include = [name] };

        var list = Configs(MirrorCases.Change(spec => spec with { Groups = groups })).Checkpoints["groups"];

        Assert.DoesNotContain("${", list, StringComparison.Ordinal);
        Assert.True(Matches(list, name));
        Assert.False(Matches(list, other));
    }

    [Theory]
    [InlineData(MirrorNaming.Identity, "orders.v1", true)]
    [InlineData(MirrorNaming.Identity, "prod.orders", true)]
    [InlineData(MirrorNaming.Identity, "etl-configs", false)]
    [InlineData(MirrorNaming.Identity, "__consumer_offsets", false)]
    [InlineData(MirrorNaming.Identity, "eu.checkpoints.internal", false)]
    [InlineData(MirrorNaming.Prefixed, "prod.orders", false)]
    [InlineData(MirrorNaming.Prefixed, "eu.prod.orders", false)]
    public void Connector_and_status_select_the_same_topics(MirrorNaming naming, string topic, bool isCopied)
    {
        var all = new NameSelection { Include = ["*"] };
        var mirror = MirrorCases.Change(spec => spec with { Naming = naming, Topics = all });
        var (source, _) = Configs(mirror);

        Assert.Equal(isCopied, Matches(source["topics"], topic) && !Matches(source["topics.exclude"], topic));
        Assert.Equal(isCopied, MirrorSelection.TopicsOf(mirror, Connection).Matches(topic));
    }

    [Theory]
    [InlineData("*", false)]
    [InlineData("_schemas", true)]
    public void Topic_of_a_schema_registry_is_copied_only_on_request(string pattern, bool isCopied)
    {
        var mirror = MirrorCases.Change(spec => spec with { Topics = new NameSelection { Include = [pattern] } });

        Assert.Equal(isCopied, MirrorSelection.TopicsOf(mirror, Connection).Matches("_schemas"));
    }

    [Fact]
    public void Aliases_differ_even_if_the_source_has_the_name_of_the_target()
    {
        var (source, _) = Configs(MirrorCases.Change(spec => spec with { SourceAlias = "prod" }));

        Assert.NotEqual(source["source.cluster.alias"], source["target.cluster.alias"]);
    }

    [Theory]
    [InlineData("retention.ms", true)]
    [InlineData("cleanup.policy", true)]
    [InlineData("local.retention.ms", false)]
    [InlineData("message.format.version", false)]
    [InlineData("confluent.placement.constraints", false)]
    public void New_topic_gets_only_portable_settings(string key, bool isCopied) =>
        Assert.Equal(isCopied, !Matches(Configs(MirrorCases.Legacy).Source["config.properties.exclude"], key));

    [Theory]
    [InlineData(true, null)]
    [InlineData(false, "lz4")]
    public void Only_a_new_mirror_gets_the_current_defaults(bool exists, string? compression)
    {
        var mirror = MirrorCases.Legacy with { Status = new() { Connection = exists ? Connection : null } };
        var endpoints = new MirrorEndpoints(new Dictionary<string, string>(), null);

        var connection = MirrorSecret.Describe(mirror, new() { Metadata = mirror.Metadata }, "2b", endpoints);

        var config = ConnectorConfig.Of(MirrorConnectors.Of(mirror, connection)[0]);
        Assert.Equal(compression, config.GetValueOrDefault("producer.override.compression.type"));
        Assert.Equal(exists, Matches(config["config.properties.exclude"], "message.timestamp.after.max.ms"));
    }

    [Theory]
    [InlineData("log.retention.ms", null)]
    [InlineData("log.retention.check.interval.ms", "source")]
    public void Defaults_of_the_source_do_not_replace_those_that_the_target_sets(string key, string? defaultsFrom)
    {
        var target = new KafkaCluster
        {
            Spec = new() { Config = new Dictionary<string, ConfigValue> { [key] = new("1") } },
        };
        var mirror = MirrorCases.Legacy with { Status = null };
        var endpoints = new MirrorEndpoints(new Dictionary<string, string>(), null)
        {
            TargetHasTopicDefaults = MirrorSettings.HasOwnTopicDefaults(target),
        };

        var connection = MirrorSecret.Describe(mirror, new() { Metadata = mirror.Metadata }, "2b", endpoints);

        var config = ConnectorConfig.Of(MirrorConnectors.Of(mirror, connection)[0]);
        Assert.Equal(defaultsFrom, config.GetValueOrDefault("use.defaults.from"));
    }

    private static (
        ImmutableSortedDictionary<string, string> Source,
        ImmutableSortedDictionary<string, string> Checkpoints
    ) Configs(KafkaMirror mirror)
    {
        var connectors = MirrorConnectors.Of(mirror, Connection);
        return (ConnectorConfig.Of(connectors[0]), ConnectorConfig.Of(connectors[1]));
    }

    /// <summary>Matches a name as MirrorMaker's filters do.</summary>
    private static bool Matches(string list, string name) =>
        Regex.IsMatch(name, $@"\A({string.Join('|', list.Split(',', StringSplitOptions.TrimEntries))})\z");
}

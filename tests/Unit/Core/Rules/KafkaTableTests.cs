using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Rules.KafkaSettings;
using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

/// <summary>
/// Checks names that appear only in lookup tables. A wrong entry would let a node lose its identity, or would deny
/// users a valid setting.
/// </summary>
public sealed class KafkaTableTests
{
    [Fact]
    public void Broker_identity_and_data_directory_settings_are_managed() =>
        Assert.All(
            [
                "broker.id",
                "broker.rack",
                "early.start.listeners",
                "host.name",
                "listeners",
                "log.dir",
                "log.dirs",
                "node.id",
                "port",
                "process.roles",
            ],
            name => Assert.True(ManagedSettings.IsManaged(name), name)
        );

    [Fact]
    public void Quorum_TLS_and_ZooKeeper_session_tuning_settings_are_not_managed() =>
        Assert.All(
            [
                "controller.quorum.append.linger.ms",
                "controller.quorum.election.backoff.max.ms",
                "controller.quorum.election.timeout.ms",
                "controller.quorum.fetch.max.bytes",
                "controller.quorum.fetch.snapshot.max.bytes",
                "controller.quorum.fetch.timeout.ms",
                "controller.quorum.request.timeout.ms",
                "controller.quorum.retry.backoff.ms",
                "sasl.server.max.receive.size",
                "ssl.cipher.suites",
                "ssl.enabled.protocols",
                "ssl.protocol",
                "zookeeper.connection.timeout.ms",
                "zookeeper.max.in.flight.requests",
                "zookeeper.session.timeout.ms",
            ],
            name => Assert.False(ManagedSettings.IsManaged(name), name)
        );

    [Fact]
    public void ZooKeeper_identity_and_security_settings_are_denied()
    {
        string[] names =
        [
            "clientPort",
            "clientPortAddress",
            "dataDir",
            "dataLogDir",
            "dynamicConfigFile",
            "electionAlg",
            "peerType",
            "portUnification",
            "quorumListenOnAllIPs",
            "reconfigEnabled",
            "skipACL",
            "sslQuorum",
            "standaloneEnabled",
        ];
        var zooKeeper = new ZooKeeperNodes { Config = Samples.Config([.. names.Select(name => (name, "1"))]) };
        var cluster = Samples.Prod with
        {
            Spec = Samples.Prod.Spec with { Version = "3.9.2", Controllers = null, Zookeeper = zooKeeper },
        };

        var denied = RuleSet
            .Validate(Samples.Create(cluster))
            .Denials.Where(violation => violation.RuleId == "KC-114")
            .Select(violation => violation.Path.ToString());

        Assert.Empty(names.Select(name => $"spec.zookeeper.config[{name}]").Except(denied));
    }

    /// <summary>
    /// Kafka rejects an update that more than doubles a thread pool or removes more than half of its threads.
    /// </summary>
    [Fact]
    public void Every_dynamic_thread_count_is_a_thread_pool_that_is_resized_in_steps() =>
        Assert.All(
            DynamicSettings
                .Of(KafkaVersions.Newest)
                .Where(definition =>
                    definition.Name.Contains("thread", StringComparison.Ordinal)
                    || definition.Name.EndsWith("fetchers", StringComparison.Ordinal)
                ),
            definition => Assert.True(DynamicSettings.IsThreadPool(definition.Name), definition.Name)
        );

    [Fact]
    public void Metadata_version_names_are_ordered_by_level()
    {
        string[] names = [.. Enumerable.Range(1, KafkaVersions.Newest.MetadataLevel).Select(MetadataVersions.NameOf)];

        Assert.All(names, name => Assert.Matches(@"^[34]\.\d-IV\d$", name));
        Assert.Equal(names.Distinct().Order(StringComparer.Ordinal), names);
        Assert.All(KafkaVersions.All, version =>
            Assert.Equal(version.MetadataVersion, names[version.MetadataLevel - 1])
        );
        Assert.Equal("99", MetadataVersions.NameOf(99));
    }
}

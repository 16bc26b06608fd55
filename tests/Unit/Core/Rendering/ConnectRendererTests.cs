using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connect.Rendering;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Tests.Support.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

public sealed class ConnectRendererTests
{
    [Fact]
    public void Rendered_objects_match_the_golden_files()
    {
        GoldenFiles.AssertMatch(
            "connect-plain",
            ConnectRenderer.Render(Connects.Shop, Connects.Uid, Connects.WithCluster)
        );
        GoldenFiles.AssertMatch("connect-full", ConnectRenderer.Render(Connects.Full, Connects.Uid, Connects.WithUser));
        GoldenFiles.AssertMatch(
            "connect-abroad",
            ConnectRenderer.Render(Connects.ExternalKafka, Connects.Uid, Connects.NoDependencies)
        );
    }

    /// <summary>
    /// The value of the cluster label is not a valid KafkaCluster name, so the pods cannot be mistaken for brokers.
    /// </summary>
    [Fact]
    public void Every_object_is_watched_and_owned_by_the_KafkaConnect() =>
        Assert.All(ConnectRenderer.Render(Connects.Full, Connects.Uid, Connects.WithUser), rendered =>
        {
            Assert.Contains(rendered.Key.Type, ConnectRenderer.Types);
            Assert.Contains(rendered.Key.Type, ClusterRenderer.ObservedTypes);
            Assert.True(rendered.IsOwnedBy(Connects.Uid));
            Assert.Equal("connect.shop", rendered.Label(MetadataKeys.Cluster));
        });

    [Fact]
    public void Replication_factor_of_the_storage_topics_depends_on_the_cluster_unless_it_is_set()
    {
        Assert.Contains(
            "config.storage.replication.factor=3\n",
            Settings(Connects.Shop, Connects.WithCluster),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "offset.storage.replication.factor=-1\n",
            Settings(Connects.ExternalKafka, Connects.NoDependencies),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "status.storage.replication.factor=1\n",
            Settings(WithSetting("status.storage.replication.factor", "1"), Connects.WithCluster),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Secrets_provider_is_added_to_the_configured_providers() =>
        Assert.Contains(
            "config.providers=env,secrets\n",
            Settings(Connects.Full, Connects.WithUser),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("3", true)]
    [InlineData("2", false)]
    [InlineData("1", false)]
    public void Storage_topic_with_three_replicas_needs_two_in_sync(string factor, bool hasMinimum)
    {
        var cluster = Connects.WithCluster.Cluster!;
        var plain = cluster with { Spec = cluster.Spec with { Config = new Dictionary<string, ConfigValue>() } };

        var settings = Settings(
            WithSetting("offset.storage.replication.factor", factor),
            Connects.WithCluster with
            {
                Cluster = plain,
            }
        );

        Assert.Equal(hasMinimum, settings.Contains("offset.storage.min.insync.replicas=2\n", StringComparison.Ordinal));
    }

    [Fact]
    public void Worker_configuration_can_refer_to_Secrets() =>
        Assert.Contains(
            "value.converter.login=${secrets:/var/lib/kafka/secrets/registry:login}\n",
            Settings(WithSetting("value.converter.login", "${secrets:registry:login}"), Connects.WithCluster),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("3.8.1", "/")]
    [InlineData("3.9.0", "/health")]
    public void Readiness_probe_path_depends_on_the_Kafka_version(string version, string path) =>
        Assert.Equal(
            path,
            Pod(Connects.Shop with { Spec = Connects.Shop.Spec with { Version = version } })["containers"]![0]![
                "readinessProbe"
            ]!["httpGet"]!["path"]!.GetValue<string>()
        );

    /// <summary>A worker that is killed before its tasks have stopped repeats their work after the restart.</summary>
    [Theory]
    [InlineData("300000", 330)]
    [InlineData("30000", 60)]
    public void Grace_period_exceeds_the_task_shutdown_timeout(string timeout, int seconds) =>
        Assert.Equal(
            seconds,
            Pod(WithSetting("task.shutdown.graceful.timeout.ms", timeout))[
                "terminationGracePeriodSeconds"
            ]!.GetValue<int>()
        );

    /// <summary>
    /// Kafka's start script gives a worker a 2 GiB heap, so the kernel would kill it at a lower memory limit.
    /// </summary>
    [Theory]
    [InlineData("1Gi", null, "-Xmx768m")]
    [InlineData("1Gi", "512Mi", "-Xms512m -Xmx512m")]
    [InlineData("4Gi", null, null)]
    [InlineData("0", null, null)]
    public void Default_heap_leaves_headroom_below_the_memory_limit(string limit, string? heap, string? options)
    {
        var spec = Connects.Shop.Spec with
        {
            Resources = new ComputeResources { Limits = new ResourceAmounts { Memory = Quantity.Parse(limit) } },
            Jvm = heap is null ? null : new JvmOptions { Heap = Quantity.Parse(heap) },
        };

        var variables = Pod(Connects.Shop with { Spec = spec })["containers"]![0]!["env"]!.AsArray();

        Assert.Equal(
            options,
            variables
                .SingleOrDefault(variable => variable!["name"]!.GetValue<string>() == "HEAP_OPTIONS")
                ?["value"]!.GetValue<string>()
        );
    }

    /// <summary>A ResourceQuota rejects a pod if one of its containers does not declare its resources.</summary>
    [Fact]
    public void Plugin_init_container_has_the_resources_of_the_worker()
    {
        var resources = new ComputeResources { Limits = new ResourceAmounts { Memory = Quantity.Parse("2Gi") } };

        Assert.Equal(
            "2Gi",
            Pod(Connects.Shop with { Spec = Connects.Full.Spec with { UserRef = null, Resources = resources } })[
                "initContainers"
            ]![0]!["resources"]!["limits"]!["memory"]!.GetValue<string>()
        );
    }

    [Fact]
    public void Workers_restart_only_for_configuration_that_they_read_at_startup()
    {
        var hash = ConfigHash(Connects.Full, Connects.WithUser);

        Assert.Equal(
            hash,
            ConfigHash(Connects.Full with { Spec = Connects.Full.Spec with { Replicas = 5 } }, Connects.WithUser)
        );
        Assert.Equal(
            ConfigHash(Connects.Shop, Connects.WithCluster),
            ConfigHash(WithSetting("offset.storage.replication.factor", "1"), Connects.WithCluster)
        );
        Assert.NotEqual(
            ConfigHash(Connects.Shop, Connects.WithCluster),
            ConfigHash(WithSetting("offset.flush.interval.ms", "1000"), Connects.WithCluster)
        );
        Assert.NotEqual(
            hash,
            ConfigHash(
                Connects.Full,
                Connects.WithUser with
                {
                    User = Connects.WithUser.User! with
                    {
                        Status = new KafkaUserStatus { Secret = "connect", Rotation = "2027-01" },
                    },
                }
            )
        );
    }

    private static KafkaConnect WithSetting(string setting, string value) =>
        Connects.Shop with
        {
            Spec = Connects.Shop.Spec with { Config = new Dictionary<string, ConfigValue> { [setting] = new(value) } },
        };

    private static JsonNode Pod(KafkaConnect connect) =>
        Connects.StatefulSet(connect, Connects.WithCluster)["spec"]!["template"]!["spec"]!;

    private static string Settings(KafkaConnect connect, ConnectDependencies parts) =>
        Connects.Files(connect, parts)[ConnectSettings.File];

    private static string? ConfigHash(KafkaConnect connect, ConnectDependencies parts) =>
        Connects.StatefulSet(connect, parts)["spec"]!["template"]!["metadata"]!["annotations"]![
            NodeAnnotations.ConfigHash
        ]!.GetValue<string>();
}

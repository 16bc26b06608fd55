using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Support.Rendering;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

/// <summary>
/// Tests how nodes expose metrics to Prometheus. The tests with real nodes check the metrics themselves.
/// </summary>
public sealed class JmxExporterTests
{
    private static readonly KafkaCluster WithExporter = WithMetrics(new Metrics { JmxExporter = true });

    [Fact]
    public async Task Node_loads_the_last_matching_jar()
    {
        using var node = new StubContainer("orders-brokers-0", Clusters.Config(WithExporter, "orders-brokers-config"));
        foreach (var version in new[] { "1.0.1", "1.1.0" })
            node.Write($"/opt/kafka/libs/jmx_prometheus_javaagent-{version}.jar");

        Assert.Equal(0, await node.RunAsync());

        Assert.EndsWith(
            "|-name kafkaServer|-Djava.security.properties=/etc/kafka-config/java.security "
                + "-javaagent:/opt/kafka/libs/jmx_prometheus_javaagent-1.1.0.jar=9404:/etc/kafka-config/jmx-exporter.yaml",
            node.ServerOptions,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Node_starts_even_if_its_image_has_no_exporter()
    {
        using var node = new StubContainer("orders-brokers-0", Clusters.Config(WithExporter, "orders-brokers-config"));

        Assert.Equal(0, await node.RunAsync());

        Assert.EndsWith(
            "|-Djava.security.properties=/etc/kafka-config/java.security",
            node.ServerOptions,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task ZooKeeper_server_loads_the_exporter_with_its_own_rules()
    {
        var cluster = Clusters.InZooKeeper() with
        {
            Spec = Clusters.InZooKeeper().Spec with { Metrics = WithExporter.Spec.Metrics },
        };
        using var node = new StubContainer("orders-zookeeper-0", Clusters.Config(cluster, "orders-zookeeper-config"))
        {
            IdOffset = 1,
        };
        node.Write("/opt/kafka/libs/jmx_prometheus_javaagent-1.0.1.jar");

        Assert.Equal(0, await node.RunAsync());

        Assert.Contains(
            " -javaagent:/opt/kafka/libs/jmx_prometheus_javaagent-1.0.1.jar=9404:",
            node.ServerOptions,
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "lowercaseOutputName: true\n",
            Clusters.Config(cluster, "orders-zookeeper-config")["jmx-exporter.yaml"],
            StringComparison.Ordinal
        );
        Assert.NotEqual(
            Clusters.Config(cluster, "orders-brokers-config")["jmx-exporter.yaml"],
            Clusters.Config(cluster, "orders-zookeeper-config")["jmx-exporter.yaml"]
        );
    }

    [Fact]
    public void Custom_rules_replace_the_defaults_without_a_restart()
    {
        var custom = WithMetrics(
            new Metrics
            {
                JmxExporter = true,
                JmxExporterConfig = FreeFormObject.Parse("""{"rules": [{"pattern": ".*"}]}"""),
            }
        );

        Assert.Equal(
            "{\"rules\":[{\"pattern\":\".*\"}]}\n",
            Clusters.Config(custom, "orders-brokers-config")["jmx-exporter.yaml"]
        );
        Assert.Equal(ConfigHash(WithExporter), ConfigHash(custom));
        Assert.NotEqual(ConfigHash(Clusters.Orders()), ConfigHash(WithExporter));
    }

    [Fact]
    public void Prometheus_can_discover_and_scrape_the_nodes()
    {
        var pod = Clusters.StatefulSet(WithExporter, "orders-controllers").Spec.Template;
        var service = KubernetesJson.Deserialize<V1Service>(Find(ResourceType.Services, "orders-controllers"));
        var policy = KubernetesJson.Deserialize<V1NetworkPolicy>(
            Find(ResourceType.NetworkPolicies, "orders-controllers")
        );

        Assert.Equal(
            ("true", "9404", "/metrics"),
            (
                pod.Metadata.Annotations["prometheus.io/scrape"],
                pod.Metadata.Annotations["prometheus.io/port"],
                pod.Metadata.Annotations["prometheus.io/path"]
            )
        );
        Assert.Equal(9404, Assert.Single(pod.Spec.Containers[0].Ports, port => port.Name == "metrics").ContainerPort);
        Assert.Equal(9404, Assert.Single(service.Spec.Ports, port => port.Name == "metrics").Port);
        Assert.Null(Assert.Single(policy.Spec.Ingress, rule => rule.Ports[0].Port.Value == "9404").FromProperty);
    }

    [Fact]
    public void Exporter_is_not_rendered_unless_it_is_enabled() =>
        Assert.DoesNotContain(Clusters.Render(Clusters.Orders()), rendered =>
            rendered.Json.GetRawText().Contains("9404", StringComparison.Ordinal)
        );

    private static KafkaCluster WithMetrics(Metrics metrics) =>
        Clusters.Orders() with
        {
            Spec = Clusters.Orders().Spec with { Metrics = metrics },
        };

    private static string Find(ResourceType type, string name) =>
        Clusters
            .Render(WithExporter)
            .Single(rendered => rendered.Key.Type == type && rendered.Key.Name == name)
            .Json.GetRawText();

    private static string ConfigHash(KafkaCluster cluster) =>
        Clusters.StatefulSet(cluster, "orders-brokers").Spec.Template.Metadata.Annotations[
            "gitopskafka.io/config-hash"
        ];
}

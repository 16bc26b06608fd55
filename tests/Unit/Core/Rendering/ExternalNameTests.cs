using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Status;
using GitOpsKafka.Tests.Support.Rendering;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

/// <summary>Tests the DNS names that the user chooses for an external listener.</summary>
public sealed class ExternalNameTests
{
    private const string Hostname = "external-dns.alpha.kubernetes.io/hostname";

    private static readonly ExternalAccess Names = new()
    {
        BootstrapHost = "kafka.example.com",
        BrokerHost = "b{id}.example.com",
        Annotations = new Dictionary<string, string>
        {
            [Hostname] = "b{id}.example.com",
            ["example.com/pool"] = "edge",
        },
    };

    [Theory]
    [InlineData(ListenerType.LoadBalancer)]
    [InlineData(ListenerType.NodePort)]
    [InlineData(ListenerType.Ingress)]
    public void Each_broker_gets_its_ID_in_annotations_and_bootstrap_gets_the_others(ListenerType type)
    {
        var objects = Annotated(type, Names);

        Assert.Equal(
            [null, "b0.example.com", "b1.example.com", "b2.example.com"],
            objects.Select(rendered => rendered.Annotation(Hostname))
        );
        Assert.All(objects, rendered => Assert.Equal("edge", rendered.Annotation("example.com/pool")));
    }

    [Theory]
    [InlineData(ListenerType.LoadBalancer)]
    [InlineData(ListenerType.Ingress)]
    public void Bootstrap_annotations_apply_to_bootstrap_only(ListenerType type)
    {
        var bootstrap = new Dictionary<string, string> { [Hostname] = "kafka.example.com" };

        var objects = Annotated(type, Names with { BootstrapAnnotations = bootstrap });

        Assert.Equal(
            ["kafka.example.com", "b0.example.com", "b1.example.com", "b2.example.com"],
            objects.Select(rendered => rendered.Annotation(Hostname))
        );
    }

    [Fact]
    public void Bootstrap_host_of_a_load_balancer_is_in_the_status_and_in_the_certificates()
    {
        var cluster = Cluster(ListenerType.LoadBalancer, Names);
        var identity = new ClusterIdentity(cluster, "");
        var observed = new World().Observed;

        var status = Assert.Single(ListenerAddresses.Of(identity, ClusterNodes.Of(cluster, observed), observed));
        var names = NodeAddresses.Of(identity.Brokers, "orders-brokers-1", 1, observed).ToList();

        Assert.Equal("kafka.example.com:9094", status.BootstrapServers);
        Assert.Contains("kafka.example.com", names);
        Assert.Contains("b1.example.com", names);
    }

    private static List<KubeObject> Annotated(ListenerType type, ExternalAccess external)
    {
        var annotated = type == ListenerType.Ingress ? ResourceType.Ingresses : ResourceType.Services;
        return
        [
            .. Clusters
                .Render(Cluster(type, external))
                .Where(rendered =>
                    rendered.Key.Type == annotated
                    && rendered.Key.Name.StartsWith("orders-edge", StringComparison.Ordinal)
                ),
        ];
    }

    private static KafkaCluster Cluster(ListenerType type, ExternalAccess external)
    {
        var listener = new Listener
        {
            Name = "edge",
            Port = 9094,
            Type = type,
            Tls = true,
            External = external,
        };
        return Clusters.Orders() with { Spec = Clusters.Orders().Spec with { Listeners = [listener] } };
    }
}

using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Worker.Clusters.Nodes;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Nodes;

public sealed class NodeFactsWriterTests
{
    private readonly SimulatedKubernetes _api = new(new FakeTimeProvider(), new Random(1));

    [Fact]
    public async Task Pod_gets_the_rack_of_its_node_and_keeps_it_after_a_later_write()
    {
        await _api.CreateAsync(
            ParseObject(
                ResourceType.Nodes,
                """
                {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node-1", "labels": {"topology.kubernetes.io/zone": "zone-1"}},
                 "status": {"addresses": [{"type": "InternalIP", "address": "10.0.0.4"}, {"type": "ExternalIP", "address": "203.0.113.7"}]}}
                """
            ),
            default
        );
        var pod = await _api.ApplyAsync(
            ParseObject(
                ResourceType.Pods,
                """
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "orders-brokers-0", "namespace": "streaming"}, "spec": {"containers": [{"name": "kafka", "image": "apache/kafka:4.3.1"}]}}
                """
            ),
            new ApplyOptions(MetadataKeys.FieldManager),
            default
        );
        var writer = new NodeFactsWriter(_api);

        Assert.True(
            await writer.WriteAsync(
                new MissingPodAnnotations(pod, "node-1", "topology.kubernetes.io/zone", null),
                default
            )
        );
        Assert.True(
            await writer.WriteAsync(
                new MissingPodAnnotations(
                    (await _api.GetAsync(pod.Key, default))!,
                    "node-1",
                    null,
                    "NODE://203.0.113.7:31000"
                ),
                default
            )
        );

        var annotated = (await _api.GetAsync(pod.Key, default))!;
        Assert.Equal("zone-1", annotated.Annotation("gitopskafka.io/rack"));
        Assert.Equal("NODE://203.0.113.7:31000", annotated.Annotation("gitopskafka.io/advertised"));
    }

    private static KubeObject ParseObject(ResourceType type, string json) =>
        KubeObject.Of(type, JsonElement.Parse(json));
}

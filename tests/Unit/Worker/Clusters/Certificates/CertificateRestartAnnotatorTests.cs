using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Worker.Clusters.Certificates;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Certificates;

public sealed class CertificateRestartAnnotatorTests
{
    private static readonly ResourceKey Orders = ResourceKey.Parse("KafkaCluster/streaming/orders");
    private static readonly ObjectKey Pod = new(ResourceType.Pods, "streaming", "orders-brokers-0");

    private readonly SimulatedKubernetes _api = new(new FakeTimeProvider(), new Random(1));

    [Fact]
    public async Task Pod_is_annotated_once_and_keeps_its_other_annotations()
    {
        await _api.ApplyAsync(
            KubeObject.Of(
                ResourceType.Pods,
                JsonElement.Parse(
                    """
                    {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "orders-brokers-0", "namespace": "streaming", "annotations": {"gitopskafka.io/rack": "zone-1"}},
                     "spec": {"containers": [{"name": "kafka", "image": "apache/kafka:4.3.1"}]}}
                    """
                )
            ),
            new ApplyOptions(MetadataKeys.WorkerManager),
            default
        );

        await AnnotateAsync("orders-brokers-0", "orders-brokers-1");
        var annotated = await GetPodAsync();
        await AnnotateAsync("orders-brokers-0");

        Assert.Equal("the certificate it was started with", annotated.Annotation("gitopskafka.io/restart-for"));
        Assert.Equal("zone-1", annotated.Annotation("gitopskafka.io/rack"));
        Assert.Equal(annotated.ResourceVersion, (await GetPodAsync()).ResourceVersion);
    }

    [Theory]
    [InlineData("a look at the heap")]
    [InlineData(CertificateRestartAnnotator.Reason)]
    public async Task Mark_replaces_the_value_of_a_user(string value)
    {
        var pod = JsonElement.Parse(
            $$"""
            {"apiVersion": "v1", "kind": "Pod",
             "metadata": {"name": "orders-brokers-0", "namespace": "streaming", "annotations": {"gitopskafka.io/restart-for": "{{value}}"} },
             "spec": {"containers": [{"name": "kafka", "image": "apache/kafka:4.3.1"}] } }
            """
        );
        await _api.ApplyAsync(KubeObject.Of(ResourceType.Pods, pod), new ApplyOptions("kubectl"), default);
        Assert.Null(PodRestartOperation.FindWorkerReason(await GetPodAsync()));

        await AnnotateAsync("orders-brokers-0");

        Assert.Equal(CertificateRestartAnnotator.Reason, PodRestartOperation.FindWorkerReason(await GetPodAsync()));
    }

    private async Task AnnotateAsync(params ImmutableArray<string> pods)
    {
        var observed = ObservedState.Unknown;
        observed = observed with
        {
            Objects = observed.Objects.Add(
                ResourceType.Pods,
                (await _api.ListAsync(ResourceType.Pods, null, null, default)).Items.ToImmutableDictionary(pod =>
                    pod.Key
                )
            ),
        };
        await new CertificateRestartAnnotator(_api, NullLogger<CertificateRestartAnnotator>.Instance).AnnotateAsync(
            Orders,
            pods,
            observed,
            default
        );
    }

    private async Task<KubeObject> GetPodAsync() => (await _api.GetAsync(Pod, default))!;
}

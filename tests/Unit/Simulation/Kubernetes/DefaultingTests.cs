using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;
using GitOpsKafka.Tests.Support.Time;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Simulation.Kubernetes;

public sealed class DefaultingTests
{
    private readonly SimulatedKubernetes _api = new(new VirtualClock(), new Random(1));

    [Fact]
    public async Task StatefulSet_gets_the_defaults_of_the_API_server()
    {
        var live = await ApplyAsync(Brokers());

        Assert.Equal(10, live.At("spec", "revisionHistoryLimit")!.Value.GetInt32());
        Assert.Equal("ClusterFirst", live.At("spec", "template", "spec", "dnsPolicy")!.Value.GetString());
        var container = live.At("spec", "template", "spec", "containers")!.Value[0];
        Assert.Equal("IfNotPresent", container.GetProperty("imagePullPolicy").GetString());
        Assert.Equal("TCP", container.GetProperty("ports")[0].GetProperty("protocol").GetString());
        Assert.Equal(
            """{"memory":"4Gi","cpu":"500m"}""",
            container.GetProperty("resources").GetProperty("requests").GetRawText()
        );
    }

    [Fact]
    public async Task Service_gets_a_stable_cluster_ip()
    {
        var service = Of(
            ResourceType.Services,
            """{"metadata": {"name": "orders", "namespace": "streaming"}, "spec": {"ports": [{"port": 9092}]}}"""
        );

        var first = await ApplyAsync(service);
        var second = await ApplyAsync(service);

        Assert.StartsWith("10.96.", first.At("spec", "clusterIP")!.Value.GetString(), StringComparison.Ordinal);
        Assert.Equal(
            """[{"port":9092,"protocol":"TCP","targetPort":9092}]""",
            first.At("spec", "ports")!.Value.GetRawText()
        );
        Assert.Equal(first.ResourceVersion, second.ResourceVersion);
    }

    [Fact]
    public async Task Service_keeps_a_node_port_that_an_update_omits()
    {
        await ApplyAsync(Service(""", "nodePort": 32100"""));

        var updated = await ApplyAsync(Service(""));

        Assert.Equal(32100, updated.At("spec", "ports")!.Value[0].GetProperty("nodePort").GetInt32());

        static KubeObject Service(string nodePort) =>
            Of(
                ResourceType.Services,
                $$"""
                {"metadata": {"name": "orders", "namespace": "streaming"},
                 "spec": {"type": "NodePort", "ports": [{"name": "kafka", "port": 9092 {{nodePort}} }]} }
                """
            );
    }

    [Fact]
    public async Task Custom_resource_gets_the_defaults_of_its_schema()
    {
        var live = await ApplyAsync(OrdersCluster("""{"version": "4.2.1", "brokers": {}, "rolling": {}}"""));

        Assert.Equal(
            """{"version":"4.2.1","brokers":{"replicas":3},"rolling":{"deadlinePerNode":"10m"},"deletionProtection":false}""",
            live.At("spec")!.Value.GetRawText()
        );
    }

    [Fact]
    public async Task Change_to_an_immutable_StatefulSet_field_is_rejected()
    {
        await ApplyAsync(Brokers());

        var exception = await Assert.ThrowsAsync<KubernetesApiException>(() =>
            ApplyAsync(Brokers(policy: "OrderedReady"))
        );

        Assert.True(exception.IsRejection);
        Assert.StartsWith(
            "StatefulSet.apps \"orders-brokers\" is invalid: spec: Forbidden: updates to statefulset spec",
            exception.Message,
            StringComparison.Ordinal
        );
    }

    /// <summary>The API server defaulted the <c>rollingUpdate</c> fields, so no apply removes them.</summary>
    [Fact]
    public async Task Switching_from_RollingUpdate_is_rejected_while_its_defaulted_fields_remain()
    {
        await ApplyAsync(Brokers(strategy: "RollingUpdate"));

        var exception = await Assert.ThrowsAsync<KubernetesApiException>(() => ApplyAsync(Brokers()));

        Assert.Contains(
            "spec.updateStrategy.rollingUpdate: Invalid value",
            exception.Message,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("Orders")]
    [InlineData("orders_v1")]
    [InlineData("-orders")]
    public async Task Name_that_is_not_a_DNS_subdomain_is_rejected(string name)
    {
        var exception = await Assert.ThrowsAsync<KubernetesApiException>(() => ApplyAsync(Topic(name, 1)));

        Assert.Contains("a lowercase RFC 1123 subdomain", exception.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("1000m", "1")]
    [InlineData("0.5", "500m")]
    [InlineData("1024Mi", "1Gi")]
    [InlineData("1.5Gi", "1536Mi")]
    [InlineData("100Gi", "100Gi")]
    [InlineData("2000M", "2G")]
    [InlineData("4", "4")]
    [InlineData("0", "0")]
    public void Quantities_are_normalized_to_canonical_form(string input, string canonical)
    {
        var limits = new JsonObject { ["memory"] = input };

        QuantityText.Canonicalize(limits);

        Assert.Equal(canonical, (string?)limits["memory"]);
    }

    private Task<KubeObject> ApplyAsync(KubeObject desired) =>
        _api.ApplyAsync(desired, new ApplyOptions("gitopskafka"), default);
}

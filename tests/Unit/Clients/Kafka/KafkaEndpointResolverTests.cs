using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Core.Kinds.Clusters;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka;

public sealed class KafkaEndpointResolverTests
{
    private static readonly ResourceKey Orders = ResourceKey.Parse("KafkaCluster/streaming/orders");
    private static readonly ResourceKey Bills = ResourceKey.Parse("KafkaCluster/streaming/bills");
    private static readonly ApplyOptions Apply = new(MetadataKeys.FieldManager);

    private readonly SimulatedKubernetes _api = new(new FakeTimeProvider(), new Random(1));

    [Fact]
    public async Task Endpoint_is_the_bootstrap_Service_unless_the_options_override_it()
    {
        var options = new KafkaAdminOptions { Bootstrap = { ["KafkaCluster/streaming/orders"] = "127.0.0.1:9092" } };

        Assert.Equal(new KafkaEndpoint("127.0.0.1:9092"), await ResolveAsync(Orders, options));
        Assert.Equal(
            new KafkaEndpoint("bills-bootstrap.streaming.svc:9091") { IsInternal = true },
            await ResolveAsync(Bills, options)
        );
    }

    [Fact]
    public async Task Ssl_override_requires_the_operator_certificate()
    {
        var options = new KafkaAdminOptions
        {
            Bootstrap = { ["KafkaCluster/streaming/orders"] = "ssl://127.0.0.1:9091" },
        };
        await ApplyClusterAsync("""{"version": "4.3.1", "internalTls": true, "brokers": {"replicas": 1}}""");

        var failure = await Assert.ThrowsAsync<ServerApiException>(() => ResolveAsync(Orders, options));

        Assert.Contains("Secret orders-operator-certs does not contain a client certificate yet", failure.Message);
    }

    [Fact]
    public async Task Listener_address_comes_from_the_cluster_status()
    {
        await ApplyClusterAsync(
            """{"version": "4.3.1", "brokers": {"replicas": 1}, "listeners": [{"name": "outside", "port": 9094, "type": "nodeport"}]}"""
        );
        await Assert.ThrowsAsync<ServerApiException>(() => ResolveAsync(Orders, ExternalListenerOptions));
        await _api.ApplyStatusAsync(
            Cluster(
                """{"version": "4.3.1"}""",
                """{"listeners": [{"name": "outside", "bootstrapServers": "10.0.0.5:31000"}]}"""
            ),
            Apply,
            default
        );

        Assert.Equal(new KafkaEndpoint("10.0.0.5:31000"), await ResolveAsync(Orders, ExternalListenerOptions));
    }

    [Theory]
    [InlineData("""[{"name": "plain", "port": 9092}]""")]
    [InlineData("""[{"name": "outside", "port": 9094, "tls": true}]""")]
    public async Task Listener_that_is_missing_or_requires_TLS_is_reported(string listeners)
    {
        await ApplyClusterAsync($$"""{"version": "4.3.1", "brokers": {"replicas": 1}, "listeners": {{listeners}} }""");

        var failure = await Assert.ThrowsAsync<ServerApiException>(() => ResolveAsync(Orders, ExternalListenerOptions));

        Assert.Equal(
            "connect to KafkaCluster/streaming/orders: the cluster has no listener \"outside\" without TLS "
                + "and authentication",
            failure.Message
        );
    }

    private static KafkaAdminOptions ExternalListenerOptions => new() { Listener = "outside" };

    private Task<KafkaEndpoint> ResolveAsync(ResourceKey cluster, KafkaAdminOptions options) =>
        new KafkaEndpointResolver(_api, options).ResolveAsync(cluster, default);

    private Task<KubeObject> ApplyClusterAsync(string spec) => _api.ApplyAsync(Cluster(spec, "{}"), Apply, default);

    private static KubeObject Cluster(string spec, string status) =>
        KubeObject.Of(
            ResourceKinds.Clusters,
            JsonElement.Parse(
                $$"""
                {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaCluster", "metadata": {"name": "orders", "namespace": "streaming"}, "spec": {{spec}}, "status": {{status}} }
                """
            )
        );
}

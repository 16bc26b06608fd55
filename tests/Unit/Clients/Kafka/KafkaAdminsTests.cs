using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Tests.Unit.Clients.Kafka.Protocol;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka;

public sealed class KafkaAdminsTests
{
    private const short ApiVersionsKey = 18;

    /// <summary>Version 9 of Metadata.</summary>
    private const string Versions = "00000000 0000 02 0003 0009 0009 00 00000000 00";

    /// <summary>The cluster "c", with one broker at 127.0.0.1:1 and without topics.</summary>
    private const string Metadata =
        "00000000 00 00000000 02 00000001 0a 3132372e302e302e31 00000001 00 00 02 63 ffffffff 01 80000000 00";

    private static readonly ResourceKey Orders = ResourceKey.Parse("KafkaCluster/streaming/orders");

    private readonly FakeTimeProvider _time = new();
    private readonly SimulatedKubernetes _kubernetes = new(TimeProvider.System, new Random(1));

    [Fact]
    public void Admin_client_is_created_once_per_cluster()
    {
        using var admins = CreateAdmins();

        Assert.Same(admins.For(Orders), admins.For(Orders));
    }

    /// <summary>The pool has the system's clock, so only the release of the client closes a connection.</summary>
    [Theory]
    [InlineData(9, 1)]
    [InlineData(10, 2)]
    public async Task Client_is_released_after_ten_idle_minutes(int idleMinutes, int connections)
    {
        await using var broker = new ScriptedBroker(1, (key, _) => key == ApiVersionsKey ? Versions : Metadata);
        var cluster = await ApplyExternalClusterAsync($"{broker.View.Host}:{broker.View.Port}");
        using var admins = CreateAdmins();
        await admins.For(cluster).DescribeClusterAsync(default);

        _time.Advance(TimeSpan.FromMinutes(idleMinutes));
        await admins.For(cluster).DescribeClusterAsync(default);

        Assert.Equal(connections, broker.ConnectionCount);
    }

    /// <summary>The client of a managed cluster would also open connections with librdkafka.</summary>
    private async Task<ResourceKey> ApplyExternalClusterAsync(string bootstrap)
    {
        var json = JsonNode.Parse(
            $$"""
            {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "ExternalKafkaCluster",
             "metadata": {"name": "legacy", "namespace": "streaming"},
             "spec": {"connection": {"bootstrapServers": "{{bootstrap}}"} } }
            """
        )!;
        var cluster = KubeObject.Of(ResourceKinds.Get(ExternalKafkaCluster.KindName).Type, json);
        await _kubernetes.ApplyAsync(cluster, new ApplyOptions("kubectl"), default);
        return ResourceKey.Parse("ExternalKafkaCluster/streaming/legacy");
    }

    private KafkaAdmins CreateAdmins() => new(_kubernetes, Options.Create(new KafkaAdminOptions()), _time);
}

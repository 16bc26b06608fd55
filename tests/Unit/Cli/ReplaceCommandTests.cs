using System.Net;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Tests the cases in which no request is written. The fake API server fails every write.</summary>
public sealed class ReplaceCommandTests : IDisposable
{
    private readonly CliHarness _cli = new();

    public ReplaceCommandTests() => _cli.Kubernetes.Add(Live(World.Cluster()));

    public void Dispose() => _cli.Dispose();

    [Theory]
    [InlineData("", 1)]
    [InlineData("y\n", 1)]
    [InlineData("yes\n", 0, "--dry-run")]
    public async Task Deletions_are_listed_and_need_a_confirmation(string input, int code, params string[] options)
    {
        _cli.Input = input;

        var result = await _cli.RunAsync(["replace", "orders", "--node", "1", .. options]);

        Assert.Equal(code, result.Code);
        Assert.Contains("deletes:\n  Pod orders-brokers-1\n", result.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("7", "node 7 not found in KafkaCluster/streaming/orders; pass one of the IDs 0, 1, 2")]
    [InlineData("3", "orders-zookeeper-2 is a ZooKeeper server; to replace it, delete its PVC")]
    [InlineData("orders-zookeeper-0", "orders-zookeeper-0 is a ZooKeeper server")]
    [InlineData("1", "server orders-zookeeper-0; to replace the broker, pass --node orders-brokers-1")]
    public async Task Unknown_nodes_and_ZooKeeper_servers_are_rejected(string node, string message)
    {
        _cli.Kubernetes.Add(Live(World.InZooKeeper()));

        await AssertRejectedAsync(node, message);
    }

    [Theory]
    [InlineData("gitopskafka.io/replace", "2", "another replacement (2) is already requested; wait for it")]
    [InlineData("gitopskafka.io/replace", "2:ticket-17", "another replacement (2) is already requested")]
    [InlineData(MetadataKeys.Suspend, "true", "is suspended; resume it first with: gitopskafka resume")]
    public async Task Busy_or_suspended_cluster_is_rejected(string annotation, string value, string message)
    {
        _cli.Kubernetes.Add(Live(World.Cluster(), annotation, value));

        await AssertRejectedAsync("1", message);
    }

    [Fact]
    public async Task Request_that_appears_during_the_prompt_is_not_overwritten()
    {
        _cli.Kubernetes.OnApply = (_, _) =>
        {
            _cli.Kubernetes.Add(Live(World.Cluster(), ClusterRequest.Replace.Annotation, "2"));
            throw new KubernetesApiException(HttpStatusCode.Conflict, "Conflict", "the object has been modified");
        };

        await AssertRejectedAsync("1", "another replacement (2) is already requested");
    }

    private static KubeObject Live(DesiredResource cluster, string? annotation = null, string? value = null) =>
        new World()
            .Has(cluster, json =>
            {
                json["metadata"]!["resourceVersion"] = annotation is null ? "1" : "2";
                if (annotation is not null)
                    json["metadata"]!["annotations"]![annotation] = value;
            })
            .GetLive(World.OrdersCluster);

    private async Task AssertRejectedAsync(string node, string message)
    {
        var result = await _cli.RunAsync("replace", "orders", "--node", node, "--yes");

        Assert.Equal(2, result.Code);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
    }
}

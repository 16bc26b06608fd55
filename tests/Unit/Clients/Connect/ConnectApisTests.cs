using GitOpsKafka.Clients.Connect;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Tests.Unit.Clients.Kubernetes;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Clients.Connect;

public sealed class ConnectApisTests
{
    private static readonly ResourceKey Shop = ResourceKey.Of(KafkaConnect.KindName, "streaming", "shop");

    /// <summary>
    /// The Kafka Connect REST API is unauthenticated. Only the network isolates the Connect clusters of different
    /// tenants, and it lets GitOpsKafka reach all of them.
    /// </summary>
    [Fact]
    public async Task Client_does_not_follow_a_redirect_from_a_Connect_worker()
    {
        await using var workers = await ApiServerFake.StartRedirectingAsync("/connectors/payments/config");
        using var connects = new ConnectApis(
            Options.Create(new KafkaAdminOptions { Bootstrap = { [Shop.ToString()] = workers.Address } })
        );

        var failure = await Assert.ThrowsAsync<ServerApiException>(() =>
            connects
                .For(Shop)
                .ConfigureConnectorAsync("orders", new Dictionary<string, string>(), CancellationToken.None)
        );

        Assert.Equal(307, failure.Code);
        Assert.Equal("/connectors/orders/config", Assert.Single(workers.Requests).Path);
    }

    [Fact]
    public async Task Connector_without_a_status_is_listed_as_unassigned()
    {
        const string Orders =
            """{"info": {"config": {"name": "orders"}}, "status": {"connector": {"state": "RUNNING"}, "tasks": []}}""";
        await using var workers = await ApiServerFake.StartAsync(
            (200, $$"""{"orders": {{Orders}} }"""),
            (200, """["orders", "returns"]"""),
            (200, """{"orders": {"info": {"config": {}}}, "returns": {"info": {"config": {"name": "returns"}}}}""")
        );
        using var connects = Connect(workers, TimeSpan.FromSeconds(60));

        var connectors = await connects.For(Shop).DescribeConnectorsAsync(CancellationToken.None);

        Assert.Equal(
            ["orders RUNNING", "returns UNASSIGNED"],
            connectors.Values.Select(view => $"{view.Config["name"]} {view.State}")
        );
    }

    [Fact]
    public async Task Write_is_not_limited_by_the_read_timeout()
    {
        var rebalance = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var workers = await ApiServerFake.StartAsync(
            (_, response) => rebalance.Task.WaitAsync(response.HttpContext.RequestAborted)
        );
        using var connects = Connect(workers, TimeSpan.FromMilliseconds(200));

        var write = connects.For(Shop).SetStateAsync("orders", ConnectorState.Paused, CancellationToken.None);
        var read = await Assert.ThrowsAsync<ServerApiException>(() =>
            connects.For(Shop).DescribeConnectorsAsync(CancellationToken.None)
        );
        rebalance.SetResult();
        await write;

        Assert.False(read.IsRejection);
        Assert.Contains("timed out", read.Message, StringComparison.Ordinal);
    }

    private static ConnectApis Connect(ApiServerFake workers, TimeSpan timeout) =>
        new(Options.Create(new KafkaAdminOptions { Timeout = timeout, Bootstrap = { [$"{Shop}"] = workers.Address } }));
}

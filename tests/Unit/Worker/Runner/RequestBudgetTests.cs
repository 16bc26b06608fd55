using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Worker.Runner;

/// <summary>Tests how many requests the worker sends to the API server for a bulk change.</summary>
public sealed class RequestBudgetTests
{
    private const int Count = 60;

    private readonly WorkerFixture _fixture = new();

    [Fact]
    public void Topic_costs_two_writes_and_no_read_when_it_is_created_or_altered() =>
        _fixture.Run(
            async (_, _) =>
            {
                string[] expected = [$"apply KafkaTopic: {Count}", $"status KafkaTopic: {Count}"];

                await HandleAllAsync(index => World.Topic($"orders-{index}"), sequence: 1);
                Assert.Equal(EventBudget.Burst, TakeCount("create Event"));
                Assert.Equal(expected, TakeRequests());

                await _fixture.Platform.WaitAsync(0.5);
                await HandleAllAsync(
                    index => World.Topic($"orders-{index}", config: """{"retention.ms":"86400000"}"""),
                    sequence: 2
                );
                Assert.Equal(expected, TakeRequests());

                var topics = await _fixture.Platform.Orders.DescribeTopicsAsync(["orders-0"], default);
                Assert.Equal("86400000", topics["orders-0"].Config["retention.ms"]);
                var live = (await _fixture.FindAsync(World.Topic("orders-0")))!;
                Assert.True(live.IsConditionTrue("Ready"));
                Assert.Equal(6, live.At("status", "partitions")?.GetInt32());
            }
        );

    [Fact]
    public void New_user_costs_three_writes_and_one_read_and_shares_the_reads_of_its_cluster() =>
        _fixture.Run(
            async (_, _) =>
            {
                await HandleAllAsync(User, sequence: 1);

                Assert.Equal(EventBudget.Burst, TakeCount("create Event"));
                Assert.InRange(TakeCount("get KafkaCluster"), 1, 2);
                string[] expected =
                [
                    $"apply KafkaUser: {Count}",
                    $"apply Secret: {Count}",
                    $"get KafkaOperation: {Count}",
                    $"status KafkaUser: {Count}",
                ];
                Assert.Equal(expected, TakeRequests());
            }
        );

    [Fact]
    public void Single_change_is_recorded_in_Kubernetes_events_again_after_a_bulk_change() =>
        _fixture.Run(
            async (_, _) =>
            {
                await HandleAllAsync(index => World.Topic($"orders-{index}"), sequence: 1);
                await _fixture.Platform.WaitAsync(2);
                TakeCount("create Event");

                await _fixture.HandleAsync(World.Topic("orders-0", partitions: 12), sequence: 2);

                Assert.Equal(2, TakeCount("create Event"));
            }
        );

    private static DesiredResource User(int index) =>
        World.User(
            """ "authentication":{"type":"scram-sha-512"},"quotas":{"requestPercentage":50} """,
            name: $"shop-{index}"
        );

    private async Task HandleAllAsync(Func<int, DesiredResource> resourceAt, long sequence)
    {
        _fixture.Events.Clear();
        await Task.WhenAll(
            Enumerable.Range(0, Count).Select(index => _fixture.HandleAsync(resourceAt(index), sequence))
        );
        Assert.Equal(Count, _fixture.Events.OfType<PlatformEvent.ChangeApplied>().Count());
    }

    private int TakeCount(string request) => _fixture.Api.Requests.Remove(request, out var count) ? count : 0;

    private string[] TakeRequests()
    {
        string[] requests = [.. _fixture.Api.Requests.Select(entry => $"{entry.Key}: {entry.Value}")];
        _fixture.Api.Requests.Clear();
        return requests;
    }
}

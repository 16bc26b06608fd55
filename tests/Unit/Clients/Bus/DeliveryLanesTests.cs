using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Tests.Support.Events;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

public sealed class DeliveryLanesTests
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(10);

    private readonly DeliveryLanes _lanes = new(new PumpOptions());

    [Theory]
    [InlineData("KafkaTopic", "clusterRef", "KafkaCluster/streaming/prod", 256)]
    [InlineData("KafkaUser", "clusterRef", "KafkaCluster/streaming/prod", 256)]
    [InlineData("KafkaConnector", "connectRef", "KafkaConnect/streaming/prod", 16)]
    [InlineData("Schema", "schemaRegistryRef", "SchemaRegistry/streaming/prod", 16)]
    [InlineData("KafkaConnect", "clusterRef", null, 64)]
    [InlineData("KafkaTopic", "misspelledRef", null, 256)]
    [InlineData("KindOfANewerRelease", "clusterRef", null, 256)]
    public void Kind_and_parent_select_the_lane(string kind, string field, string? parent, int limit)
    {
        var request = SampleEvents.Requested("c0", ResourceKey.Of(kind, "streaming", "orders")) with
        {
            Manifest = SampleEvents.Json($$"""{"spec": {"{{field}}": {"name": "prod"} } }"""),
        };

        var key = LaneKey.Of(request);

        Assert.Equal(parent, key.Parent?.ToString());
        Assert.Equal(limit, _lanes.GetOrAdd(key).Slots.Limit);
    }

    [Theory]
    [InlineData(1, 256)]
    [InlineData(2, 256)]
    [InlineData(8, 64)]
    [InlineData(100, 16)]
    public void Clusters_divide_the_shared_limit_equally(int clusters, int share)
    {
        var lanes = Enumerable.Range(0, clusters).Select(LaneOfCluster).ToList();

        Assert.All(lanes, lane => Assert.Equal(share, lane.Slots.Limit));
    }

    [Fact]
    public void Idle_cluster_returns_its_share()
    {
        var lanes = Enumerable.Range(0, 8).Select(LaneOfCluster).ToList();

        lanes[..4].ForEach(_lanes.RemoveIfIdle);

        Assert.Equal(128, lanes[^1].Slots.Limit);
    }

    [Fact]
    public async Task Lower_limit_takes_effect_as_slots_are_released()
    {
        var limit = 2;
        var slots = new LaneSlots(() => limit);
        await slots.TakeAsync(CancellationToken.None);
        await slots.TakeAsync(CancellationToken.None);
        limit = 1;

        slots.Release();
        var waiting = slots.TakeAsync(CancellationToken.None);

        Assert.False(waiting.IsCompleted);
        slots.Release();
        await waiting.WaitAsync(WaitTimeout);
    }

    [Fact]
    public async Task Canceled_wait_takes_no_slot()
    {
        var slots = new LaneSlots(() => 1);
        using var cancellation = new CancellationTokenSource();
        await slots.TakeAsync(CancellationToken.None);
        var canceled = slots.TakeAsync(cancellation.Token);
        var next = slots.TakeAsync(CancellationToken.None);

        await cancellation.CancelAsync();
        slots.Release();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => canceled);
        await next.WaitAsync(WaitTimeout);
    }

    private DeliveryLane LaneOfCluster(int number) =>
        _lanes.GetOrAdd(new LaneKey(ConcurrencyClass.Short, ResourceKey.Of("KafkaCluster", "streaming", $"c{number}")));
}

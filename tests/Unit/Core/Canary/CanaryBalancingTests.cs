using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Canary;

namespace GitOpsKafka.Tests.Unit.Core.Canary;

public sealed class CanaryBalancingTests
{
    private static readonly Placement Skewed = new(
        [.. Enumerable.Range(0, 4).Select(id => new PlacementBroker(id, null) { Capacity = 10 })],
        [.. Enumerable.Range(0, 4).Select(id => new PlacedPartition(CanaryTopic.Name, id, [2, 1, 0]) { Bytes = 100 })]
    );

    [Theory]
    [InlineData("all")]
    [InlineData("fill=3")]
    [InlineData("drain=3")]
    public void Canary_topic_is_not_balanced(string request) =>
        Assert.True(Plan(Skewed, request) is { IsEmpty: true, Blocked.IsEmpty: true });

    [Theory]
    [InlineData("drain=2", new[] { 1, 0, 3 })]
    [InlineData("drain=2,3", new[] { 1, 0 })]
    [InlineData("drain=1,2,3", new[] { 0 })]
    public void Drain_is_blocked_neither_by_its_replication_factor_nor_by_its_size(string request, int[] replicas)
    {
        var plan = Plan(Skewed, request);

        Assert.Empty(plan.Blocked);
        Assert.Equal(4, plan.Moves.Length);
        Assert.All(plan.Moves, move => Assert.Equal(replicas, move.To.ToArray()));
        Assert.True(Plan(Skewed.After(plan), request).IsEmpty);
    }

    [Fact]
    public void Drain_that_another_topic_blocks_moves_nothing()
    {
        var placement = Skewed with { Partitions = Skewed.Partitions.Add(new PlacedPartition("orders", 0, [0, 1, 2])) };

        var plan = Plan(placement, "drain=2,3");

        Assert.Equal(("orders", true), (Assert.Single(plan.Blocked).Topic, plan.IsEmpty));
    }

    private static MovePlan Plan(Placement placement, string request) =>
        Balancer.Plan(placement, BalanceRequest.Parse(request)!, BalanceTolerance.Default);
}

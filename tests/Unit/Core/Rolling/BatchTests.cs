using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Tests.Unit.Core.Rolling;

/// <summary>
/// Tests restart batches with six brokers in the racks a, b, c, a, b, c. Each partition has one replica in each rack.
/// </summary>
public sealed class BatchTests
{
    private static readonly RollingRestartState ThreeRacks = RollingRestartSamples.BrokersOnly.With(
        RollingRestartSamples.Partition("first.v1", [0, 1, 2]),
        RollingRestartSamples.Partition("second.v1", [3, 4, 5]),
        RollingRestartSamples.Partition("third.v1", [0, 4, 2])
    ) with
    {
        Nodes =
        [
            .. Enumerable
                .Range(0, 6)
                .Select(id =>
                    RollingRestartSamples.Broker(id) is var node
                        ? node with
                        {
                            Pod = node.Pod with { Rack = $"{"abc"[id % 3]}" },
                        }
                        : node
                ),
        ],
        Order = [.. Enumerable.Range(0, 6).Select(id => $"orders-brokers-{id}")],
    };

    [Fact]
    public void One_broker_restarts_at_a_time_by_default() =>
        Assert.Equal("orders-brokers-0", RollingRestartSamples.NextPod(ThreeRacks));

    [Theory]
    [InlineData("rack")]
    [InlineData("5")]
    public void Brokers_of_one_rack_restart_together(string batchSize) =>
        Assert.Equal(
            ["orders-brokers-0", "orders-brokers-3"],
            RollingRestartSamples.NextBatch(ThreeRacks with { Batch = Size(batchSize) })
        );

    [Fact]
    public void Next_rack_waits_until_the_first_has_caught_up()
    {
        var state = ThreeRacks.WithUpdatedPod("orders-brokers-0").WithUpdatedPod("orders-brokers-3") with
        {
            Batch = BatchSize.WholeRack,
        };

        Assert.Equal(["orders-brokers-1", "orders-brokers-4"], RollingRestartSamples.NextBatch(state));
        Assert.Equal(
            "orders-brokers-1",
            RollingRestartSamples.NextPod(
                state.With(RollingRestartSamples.Partition(replicas: [3, 4, 5], inSync: [4, 5]))
            )
        );
    }

    [Fact]
    public void Batch_is_limited_so_that_every_partition_keeps_its_min_ISR()
    {
        var state = ThreeRacks with { Batch = BatchSize.WholeRack };

        Assert.Equal(
            "orders-brokers-0",
            RollingRestartSamples.NextPod(
                state.With(RollingRestartSamples.Partition(replicas: [0, 3, 1], minInSync: 2))
            )
        );
        Assert.Equal(
            "orders-brokers-0",
            RollingRestartSamples.NextPod(
                state.With(RollingRestartSamples.Partition(replicas: [0, 3, 1], minInSync: null))
            )
        );
        Assert.Equal(
            "orders-brokers-0",
            RollingRestartSamples.NextPod(state.With(RollingRestartSamples.Partition(replicas: [0, 3], minInSync: 2)))
        );
        Assert.Equal(
            ["orders-brokers-0", "orders-brokers-3"],
            RollingRestartSamples.NextBatch(
                state.With(RollingRestartSamples.Partition(replicas: [0, 3, 1], minInSync: 1))
            )
        );
    }

    [Fact]
    public void Unresponsive_brokers_of_one_batch_restart_together() =>
        Assert.Equal(
            ["orders-brokers-0", "orders-brokers-3"],
            RollingRestartSamples.NextBatch(
                ThreeRacks.WithUnresponsiveBroker(0).WithUnresponsiveBroker(3) with
                {
                    Batch = BatchSize.WholeRack,
                }
            )
        );

    [Fact]
    public void Controllers_restart_one_at_a_time_regardless_of_the_batch_size()
    {
        Assert.Equal(
            "orders-controllers-1",
            RollingRestartSamples.NextPod(RollingRestartSamples.SeparateRoles with { Batch = new BatchSize(3) })
        );
        Assert.Equal(
            "orders-brokers-1",
            RollingRestartSamples.NextPod(
                RollingRestartSamples.CombinedRoles.With(partitions: []) with
                {
                    Batch = new BatchSize(3),
                }
            )
        );
    }

    [Fact]
    public void Broker_with_an_unknown_rack_restarts_alone_unless_the_batch_size_is_a_number()
    {
        var state = RollingRestartSamples.BrokersOnly.With(partitions: []);

        Assert.Equal("orders-brokers-0", RollingRestartSamples.NextPod(state with { Batch = BatchSize.WholeRack }));
        Assert.Equal(
            ["orders-brokers-0", "orders-brokers-1"],
            RollingRestartSamples.NextBatch(state with { Batch = new BatchSize(2) })
        );
    }

    [Theory]
    [InlineData("0")]
    [InlineData("-1")]
    [InlineData("1001")]
    [InlineData("50%")]
    [InlineData("Rack")]
    public void Invalid_batch_size_is_rejected(string text) => Assert.Null(BatchSize.TryParse(new ConfigValue(text)));

    private static BatchSize Size(string text) => BatchSize.TryParse(new ConfigValue(text))!;
}

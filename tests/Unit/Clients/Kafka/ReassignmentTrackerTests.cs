using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka;

public sealed class ReassignmentTrackerTests
{
    private static readonly PartitionId Partition = new("orders.v1", 0);

    private readonly ReassignmentTracker _tracker = new();

    [Fact]
    public void Metadata_with_both_old_and_new_replicas_is_stale()
    {
        _tracker.Expect([WithReplicas(0, 1, 2)]);

        Assert.Equal(Partition, _tracker.FindStalePartition([WithReplicas(0, 1, 2, 4)], []));
        Assert.Null(_tracker.FindStalePartition([WithReplicas(0, 1, 2)], []));
        // The tracker drops an expectation once it is met, because another client may add replicas later.
        Assert.Null(_tracker.FindStalePartition([WithReplicas(0, 1, 2, 4)], []));
    }

    [Fact]
    public void Metadata_with_the_old_preferred_leader_is_stale()
    {
        _tracker.Expect([WithReplicas(1, 0, 2)]);

        Assert.Equal(Partition, _tracker.FindStalePartition([WithReplicas(0, 1, 2)], []));
        Assert.Null(_tracker.FindStalePartition([WithReplicas(1, 0, 2)], []));
    }

    [Fact]
    public void Abandoned_or_rejected_reassignment_is_not_awaited()
    {
        _tracker.Expect([WithReplicas(4, 1, 2)]);
        Assert.Null(_tracker.FindStalePartition([WithReplicas(0, 1, 2)], []));

        _tracker.Expect([WithReplicas(1, 0, 2)]);
        _tracker.Forget([Partition]);
        Assert.Null(_tracker.FindStalePartition([WithReplicas(0, 1, 2)], []));
    }

    /// <summary>
    /// The cancellation changes the number of replicas, so the tracker must expect the original replicas instead of the
    /// canceled target.
    /// </summary>
    [Fact]
    public void Metadata_with_the_replicas_of_a_canceled_reassignment_is_stale()
    {
        _tracker.Expect([WithReplicas(0, 1, 2)]);
        _tracker.ExpectReverted([new ReassignmentView(Partition, [0, 1, 2], [1, 2], [])]);

        Assert.Equal(Partition, _tracker.FindStalePartition([WithReplicas(0, 1, 2)], []));
        Assert.Null(_tracker.FindStalePartition([WithReplicas(0)], []));
    }

    [Fact]
    public void Partition_that_is_still_moving_or_was_deleted_is_not_stale()
    {
        _tracker.Expect([WithReplicas(0, 1, 2)]);

        Assert.Null(
            _tracker.FindStalePartition(
                [WithReplicas(0, 1, 2, 4)],
                [new ReassignmentView(Partition, [0, 1, 2, 4], [2], [4])]
            )
        );
        Assert.Null(_tracker.FindStalePartition([], []));
    }

    private static PartitionPlacement WithReplicas(params int[] replicas) => new(Partition, [.. replicas]);
}

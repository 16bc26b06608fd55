using GitOpsKafka.Core.Canary;

namespace GitOpsKafka.Tests.Unit.Core.Canary;

public sealed class CanaryMetadataTests
{
    private static readonly Guid Old = new("00000000-0000-0000-0000-000000000001");
    private static readonly Guid Recreated = new("00000000-0000-0000-0000-000000000002");

    [Fact]
    public void Response_of_a_lagging_broker_reverts_no_partition()
    {
        var updated = Metadata(Old, 5, 1, 0).UpdatedWith(Metadata(Old, 4, 2));

        Assert.Equal([5, 2, 0], updated.Partitions.Select(partition => partition.LeaderEpoch));
    }

    [Fact]
    public void Recreated_or_deleted_topic_replaces_the_partitions()
    {
        var known = Metadata(Old, 5, 5);

        var recreated = known.UpdatedWith(Metadata(Recreated, 0));

        Assert.Equal(0, Assert.Single(recreated.Partitions).LeaderEpoch);
        Assert.Null(recreated.Find(known.Partitions[0]));
        Assert.Empty(known.UpdatedWith(Metadata(Old)).Partitions);
    }

    [Fact]
    public void Topic_without_an_id_can_return_to_an_earlier_epoch()
    {
        var recreated = Metadata(Guid.Empty, 5, 5).UpdatedWith(Metadata(Guid.Empty, 0));

        Assert.Equal(0, Assert.Single(recreated.Partitions).LeaderEpoch);
    }

    private static CanaryMetadata Metadata(Guid topic, params int[] epochs) =>
        new([], [.. epochs.Select((epoch, number) => new CanaryPartition(topic, number, null, epoch, [number], []))]);
}

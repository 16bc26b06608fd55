using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Unit.Core.Scaling;

public sealed class TopicReplicasTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Disks_confirm_fewer_replicas_only_if_the_other_broker_responds(bool responds)
    {
        var view = new TopicView(
            "orders",
            [new(0, 0, [0, 1], [0, 1])],
            ImmutableSortedDictionary<string, string>.Empty
        );
        var logDirs = new Dictionary<int, Observed<ImmutableArray<LogDirContents>>>
        {
            [0] = Disk(new ReplicaSize(new("orders", 0), Bytes: 1, Lag: 0, IsFuture: false)),
            [1] = responds ? Disk() : new Observed<ImmutableArray<LogDirContents>>.Unknown("no response"),
        };
        var placement = new KafkaPlacementView(new("id", 0, []), [], [], logDirs.ToImmutableSortedDictionary());

        Assert.Equal(responds, TopicReplicas.AreStoredOn(brokers: 1, view, placement));
    }

    private static Observed<ImmutableArray<LogDirContents>>.Known Disk(params ImmutableArray<ReplicaSize> replicas) =>
        new([new(new("/data", TotalBytes: 2, UsableBytes: 1, IsOffline: false), replicas)]);
}

using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Tests.Unit.Core.Rolling;

public sealed class ReplicaCatchUpTests
{
    [Fact]
    public void Only_out_of_sync_replicas_are_measured()
    {
        var logDirs = ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirContents>>>
            .Empty.Add(0, new Observed<ImmutableArray<LogDirContents>>.Unknown("no answer within 15 s"))
            .Add(1, Disk(("orders.v1", 100), ("late.v1", 100)))
            .Add(2, Disk(("orders.v1", 20), ("late.v1", 3)));

        Assert.Equal(
            new ReplicaCatchUp(CopiedBytes: 23, RemainingBytes: 177, "late.v1-0, orders.v1-0"),
            ReplicaCatchUp.Of(
                [
                    RollingRestartSamples.Partition(inSync: [0, 1]),
                    RollingRestartSamples.Partition("late.v1", inSync: [1]),
                ],
                logDirs
            )
        );
    }

    private static Observed<ImmutableArray<LogDirContents>> Disk(params (string Topic, long Bytes)[] replicas) =>
        new Observed<ImmutableArray<LogDirContents>>.Known([
            new LogDirContents(
                new LogDirView("/data", 1000, 500, IsOffline: false),
                [
                    .. replicas.Select(replica => new ReplicaSize(
                        new PartitionId(replica.Topic, 0),
                        replica.Bytes,
                        0,
                        IsFuture: false
                    )),
                ]
            ),
        ]);
}

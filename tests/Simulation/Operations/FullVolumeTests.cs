namespace GitOpsKafka.Tests.Simulation.Operations;

/// <summary>Replicas move to brokers whose two volumes have enough room only in total.</summary>
public sealed class FullVolumeTests
{
    private const long Size = 1L << 30;

    private const string Spec = """
        controllers: {replicas: 1, storage: {volumes: [{id: 0, size: 10Gi}]}},
        brokers: {replicas: 4, storage: {volumes: [{id: 0, size: 10Gi}, {id: 1, size: 10Gi}]}}
        """;

    [Fact]
    public void Drain_puts_no_replica_on_a_full_volume() => OperatedCluster.Run(Spec, async cluster =>
        {
            var before = await ReadVolumesAsync(cluster);
            var full = before[0].LogDir.Path;
            cluster.Kafka.MeasureDisksWith(
                (_, path, used) => new LogDirView(path, Size, path == full ? Size / 10 : Size - used, false)
            );

            await cluster.AnnotateAsync(MetadataKeys.Rebalance, "drain=3");
            await cluster.WaitUntilAsync(() => cluster.Kafka.TopicsOn(3).IsEmpty);

            Assert.Equal(CountReplicas(before), CountReplicas(await ReadVolumesAsync(cluster)));

            int CountReplicas(List<LogDirContents> volumes) =>
                volumes.Where(volume => volume.LogDir.Path == full).Sum(volume => volume.Replicas.Length);
        });

    /// <summary>Returns the volumes of the brokers that stay.</summary>
    private static async Task<List<LogDirContents>> ReadVolumesAsync(OperatedCluster cluster) =>
        [
            .. from broker in await cluster.Admin.DescribeLogDirsAsync(default)
            where broker.Key != 3
            from volume in ((Observed<ImmutableArray<LogDirContents>>.Known)broker.Value).Value
            select volume,
        ];
}

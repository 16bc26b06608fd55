using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Moving;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// A topic whose only partition is below <c>min.insync.replicas</c> although all brokers are running. The partition
/// starts on broker 0 alone, and brokers 1 and 2 are throttled while they copy it.
/// </summary>
internal sealed class LaggingTopic(ExpressCluster express, string name)
{
    /// <summary>
    /// The records total 30 MB, which takes five minutes to copy. Even at the lowest rate, Kafka copies 1 MiB every
    /// eleven seconds (replica.fetch.max.bytes, replication.quota.window.num).
    /// </summary>
    private const int RecordCount = 3000;

    private static readonly CancellationToken None = CancellationToken.None;

    private PartitionId LaggingPartition => new(name, 0);

    public async Task CreateAsync()
    {
        using (
            var client = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = express.Bootstrap }).Build()
        )
            await client.CreateTopicsAsync([
                new TopicSpecification
                {
                    Name = name,
                    NumPartitions = 1,
                    ReplicasAssignments = new Dictionary<int, List<int>> { [0] = [0] },
                },
            ]);
        await BulkRecords.WriteAsync(express.Client, name, partitions: 1, RecordCount);
        using var admin = express.CreateAdmin();
        await new ReplicaThrottle(admin).SetAsync(
            1,
            [name],
            [new ReassignmentView(LaggingPartition, [0, 1, 2], [1, 2], [])],
            None
        );
        Assert.Empty(await admin.ReassignAsync([new PartitionPlacement(LaggingPartition, [0, 1, 2])], None));
    }

    /// <summary>Removes the throttle, so that the replicas catch up at full speed.</summary>
    public async Task RemoveThrottleAsync()
    {
        using var admin = express.CreateAdmin();
        await new ReplicaThrottle(admin).RemoveAsync([name], None);
    }
}

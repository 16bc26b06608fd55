using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class AutoRebalanceTests
{
    private const string Fast = "{after: 2m, minInterval: 5m}";

    [Fact]
    [Trait("Category", "Soak")]
    public void Skewed_reads_are_balanced_and_steady_load_then_moves_nothing() =>
        OperatedCluster.Run(Spec(Fast), async cluster =>
        {
            var topics = await CreateBusyTopicsAsync(cluster);
            await cluster.WaitAsync(minutes: 10);
            var requests = cluster.AutomaticChanges.Count();
            var read = await TopicsLedByAsync(cluster, 0, topics);
            foreach (var group in Enumerable.Range(0, 3))
                cluster.Kafka.SetGroup(new SimulatedGroup($"billing-{group}", read));

            await cluster.WaitUntilAsync(() => cluster.AutomaticChanges.Count() > requests);
            await cluster.AssertConvergesAsync();
            var moves = cluster.Moves.Count();
            await cluster.WaitAsync(minutes: 30);

            Assert.StartsWith("broker 0 serves", cluster.AutomaticChanges.Last().Cause.Reason);
            foreach (var broker in Enumerable.Range(0, 3))
                Assert.Single(await TopicsLedByAsync(cluster, broker, read));
            Assert.Equal((requests + 1, moves), (cluster.AutomaticChanges.Count(), cluster.Moves.Count()));
        });

    [Fact]
    [Trait("Category", "Soak")]
    public void Short_burst_and_one_hot_partition_move_nothing() =>
        OperatedCluster.Run(Spec("{after: 10m}"), async cluster =>
        {
            var topics = await CreateBusyTopicsAsync(cluster);
            var read = await TopicsLedByAsync(cluster, 0, topics);
            await cluster.WaitAsync(minutes: 2);
            string[] reports = [.. Enumerable.Range(0, 20).Select(number => $"report-{number}")];
            Array.ForEach(reports, group => cluster.Kafka.SetGroup(new SimulatedGroup(group, read)));
            await cluster.WaitAsync(minutes: 3);
            Assert.Equal(ActionState.Pending, Assert.Single(cluster.Actions).State);
            Array.ForEach(reports, cluster.Kafka.DeleteGroup);
            await cluster.WaitAsync(minutes: 12);
            Assert.Empty(cluster.Actions);

            foreach (var group in Enumerable.Range(0, 30))
                cluster.Kafka.SetGroup(new SimulatedGroup($"billing-{group}", read[..1]));
            await cluster.WaitAsync(minutes: 20);

            Assert.Empty(cluster.AutomaticChanges);
            Assert.StartsWith("more partitions", Assert.Single(cluster.Actions).WaitingFor);
        });

    [Fact]
    public void Added_volume_gets_its_share_although_the_worker_is_killed() =>
        OperatedCluster.Run(Spec(null), async cluster =>
        {
            cluster.Kafka.MeasureDisksWith(
                (_, path, used) => new LogDirView(path, 256 << 20, (256 << 20) - used, false)
            );
            await cluster.PushAsync(Spec(Fast, "{id: 0, size: 10Gi}, {id: 1, size: 10Gi}"));
            await cluster.WaitUntilAsync(() =>
                cluster.Steps.Any(step => step.StartsWith("balance the volumes", StringComparison.Ordinal))
            );
            cluster.Platform.Kill("worker");
            await cluster.AssertConvergesAsync();
            await cluster.WaitAsync(minutes: 15);

            Assert.Single(cluster.AutomaticChanges.DistinctBy(request => request.ChangeId));
            Assert.DoesNotContain(MoveThrottle.LogDirRate, cluster.Kafka.SettingsOf(0).Keys);
            foreach (var broker in (await cluster.Admin.DescribeLogDirsAsync(default)).Values)
            {
                var directories = ((Observed<ImmutableArray<LogDirContents>>.Known)broker).Value;
                var bytes = directories
                    .Select(directory => directory.Replicas.Sum(replica => (double)replica.Bytes))
                    .ToList();
                Assert.InRange(bytes[1] / bytes.Sum(), 0.4, 0.6);
            }
        });

    [Theory]
    [InlineData("{after: 2m, mode: Recommend}", "", ActionState.Recommended)]
    [SoakData("{after: 2m}", ", rolling: {windows: [{days: [Sun], from: '03:00', to: '03:01'}]}", ActionState.Waiting)]
    public void Skewed_leaders_stay_in_the_mode_Recommend_and_outside_the_windows(
        string policy,
        string rolling,
        ActionState state
    ) => OperatedCluster.Run(Spec(policy) + rolling, async cluster =>
        {
            await SkewLeadersAsync(cluster);
            await cluster.WaitAsync(minutes: 4);

            Assert.Equal(state, Assert.Single(cluster.Actions).State);
            Assert.Contains("but its share is", cluster.Actions[0].Reason);
            Assert.Empty(cluster.AutomaticChanges);

            await cluster.PushAsync(Spec(Fast));
            await cluster.WaitUntilAsync(() => cluster.Moves.Any());
            await cluster.AssertConvergesAsync();
            var leaders = (await cluster.Admin.DescribePlacementAsync(default)).Partitions.CountBy(placed =>
                placed.Replicas[0]
            );
            Assert.All(leaders, broker => Assert.InRange(broker.Value, 6, 7));

            await SkewLeadersAsync(cluster);
            await cluster.WaitUntilAsync(() =>
                cluster.Actions.Any(action =>
                    action.WaitingFor?.StartsWith("5m to pass", StringComparison.Ordinal) == true
                )
            );
        });

    [Fact]
    public void Broker_that_a_user_has_drained_is_not_filled() =>
        OperatedCluster.Run(Spec(Fast).Replace("brokers: {replicas: 3", "brokers: {replicas: 4"), async cluster =>
        {
            await cluster.AnnotateAsync(MetadataKeys.Rebalance, "drain=3");
            await cluster.WaitAsync(minutes: 1);
            await cluster.CreateTopicAsync("late", partitions: 1, replicas: 4);
            await cluster.WaitAsync(minutes: 10);

            Assert.Equal<string>(["late"], cluster.Kafka.TopicsOn(3));
            Assert.Contains(cluster.Actions, action => action.WaitingFor?.Contains("empty broker 3") == true);
        });

    private static async Task SkewLeadersAsync(OperatedCluster cluster)
    {
        var placement = await cluster.Admin.DescribePlacementAsync(default);
        await cluster.Admin.ReassignAsync(
            [.. placement.Partitions.Select(placed => placed with { Replicas = [.. placed.Replicas.Order()] })],
            default
        );
    }

    /// <summary>Creates nine equal topics with one partition each, whose writes are evenly spread.</summary>
    private static async Task<string[]> CreateBusyTopicsAsync(OperatedCluster cluster)
    {
        string[] topics = [.. Enumerable.Range(0, 9).Select(number => $"views-{number}")];
        var config = new Dictionary<string, string> { ["retention.ms"] = "10000" };
        foreach (var (number, topic) in topics.Index())
        {
            await cluster.Admin.CreateTopicAsync(topic, 1, 3, config, default);
            await cluster.Admin.ReassignAsync(
                [new(new PartitionId(topic, 0), [number % 3, (number + 1) % 3, (number + 2) % 3])],
                default
            );
            cluster.Kafka.SetTraffic(topic, 1000, DateTimeOffset.UnixEpoch);
        }
        return topics;
    }

    private static async Task<string[]> TopicsLedByAsync(OperatedCluster cluster, int broker, string[] topics) =>
        [
            .. (await cluster.Admin.DescribePlacementAsync(default))
                .Partitions.Where(placed => placed.Replicas[0] == broker)
                .Select(placed => placed.Partition.Topic)
                .Intersect(topics),
        ];

    private static string Spec(string? policy, string volumes = "{id: 0, size: 10Gi}") =>
        "controllers: {replicas: 1, storage: {volumes: [{id: 0, size: 1Gi}]}}, brokers: {replicas: 3, storage: {volumes: ["
        + volumes
        + "]}}"
        + (policy is null ? "" : $", rebalance: {{automatic: {policy}}}");
}

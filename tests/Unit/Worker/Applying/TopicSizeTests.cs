using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

public sealed class TopicSizeTests
{
    private static readonly DesiredResource Cluster = World.Cluster(
        config: """{"num.partitions": 4, "default.replication.factor": 2}""",
        controllers: 1
    );

    private readonly SimulatedPlatform _platform = new();

    [Fact]
    public void New_topic_gets_the_defaults_of_the_cluster_and_reports_them_in_its_status() =>
        Run(async () =>
        {
            Assert.IsType<Outcome.Applied>(await _platform.ApplyChangeAsync(World.TopicWithDefaults()));

            var status = (await _platform.Api.GetAsync(World.Topic().Manifest.Key, default))!.At("status")!.Value;
            Assert.Equal(4, status.GetProperty("partitions").GetInt32());
            Assert.Equal(2, status.GetProperty("replicationFactor").GetInt32());
        });

    [Fact]
    public void Removing_the_fields_leaves_an_existing_topic_unchanged() =>
        Run(async () =>
        {
            await _platform.ApplyChangeAsync(World.Topic(partitions: 2, replicas: 3));

            Assert.IsType<Outcome.Applied>(await _platform.ApplyChangeAsync(World.TopicWithDefaults()));

            var topic = await _platform.DescribeTopicAsync();
            Assert.Equal((2, 3), (topic.Partitions.Length, topic.ReplicationFactor));
        });

    [Fact]
    public void Topic_with_more_records_than_one_request_allows_is_created() =>
        Run(async () =>
        {
            var large = World.Topic(partitions: 10_000, config: """{"retention.ms": 1000}""");

            Assert.IsType<Outcome.Applied>(await _platform.ApplyChangeAsync(large));

            Assert.Equal(10_000, (await _platform.DescribeTopicAsync()).Partitions.Length);
        });

    [Fact]
    public void Partitions_that_an_earlier_request_added_do_not_fail_the_change() =>
        Run(async () =>
        {
            await _platform.ApplyChangeAsync(World.Topic(partitions: 6));
            var kafka = new ResendingKafka(_platform.Orders);

            var outcome = await _platform.ApplyChangeAsync(World.Topic(partitions: 12), kafka);

            Assert.IsType<Outcome.Applied>(outcome);
            Assert.Equal(12, (await _platform.DescribeTopicAsync()).Partitions.Length);
        });

    [Fact]
    public void Creation_is_not_repeated_while_a_broker_lags() =>
        Run(async () =>
        {
            var kafka = new LaggingKafka(_platform.Orders);

            Assert.IsType<Outcome.Applied>(await _platform.ApplyChangeAsync(World.Topic(), kafka));

            Assert.Equal(1, kafka.Writes);
        });

    private void Run(Func<Task> test) =>
        _platform.Run(async () =>
        {
            Assert.IsType<Outcome.Applied>(await ShortLivedWorker.ApplyAsync(_platform, Cluster));
            await test();
        });

    /// <summary>Reports no topics in its first four descriptions.</summary>
    private sealed class LaggingKafka(IKafkaAdmin admin) : DelegatingKafkaAdmin, IKafkaAdminProvider
    {
        private int _descriptions;

        public int Writes { get; private set; }

        public IKafkaAdmin For(ResourceKey cluster) => this;

        public override Task<ImmutableSortedDictionary<string, TopicView>> DescribeTopicsAsync(
            IReadOnlyCollection<string>? names,
            CancellationToken cancellationToken
        ) => base.DescribeTopicsAsync(++_descriptions <= 4 ? ["other"] : names, cancellationToken);

        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        )
        {
            if (call.IsWrite)
                Writes++;
            return invoke(admin);
        }
    }

    /// <summary>Sends each write twice, like a client that lost the first response.</summary>
    private sealed class ResendingKafka(IKafkaAdmin admin) : DelegatingKafkaAdmin, IKafkaAdminProvider
    {
        public IKafkaAdmin For(ResourceKey cluster) => this;

        protected override async Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        )
        {
            if (call.IsWrite)
                await invoke(admin);
            return await invoke(admin);
        }
    }
}

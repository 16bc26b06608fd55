using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Clients.Lag;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Lag;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using Microsoft.Extensions.Logging.Abstractions;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Clients.Lag;

/// <summary>Polls a simulated cluster whose topic has three partitions, one on each broker.</summary>
public sealed class ConsumerLagPollerTests
{
    private const string Topic = "orders.v1";

    private static readonly ResourceKey Orders = ResourceKey.Of("KafkaCluster", "streaming", "orders");
    private static readonly LagSettings Settings = new(TimeSpan.FromSeconds(30));
    private static readonly SimulatedGroup Billing = new("billing", [Topic]);

    private readonly SimulatedPlatform _platform = new();

    private DateTimeOffset Now => _platform.Clock.GetUtcNow();

    [Theory]
    [InlineData(0)]
    [InlineData(40)]
    [InlineData(2 * 3600)]
    public void First_poll_has_the_lag_in_records_and_in_seconds(int seconds) =>
        Run(async () =>
        {
            _platform.OrdersCluster.SetGroup(Billing with { Members = 2, Delay = _ => TimeSpan.FromSeconds(seconds) });

            var snapshot = await NewReader().ReadAsync(Settings, default);

            var group = Assert.Single(snapshot.GroupsOf(Topic));
            // The partitions receive 100, 115 and 105 records per second.
            Assert.InRange(group.Records!.Value, (320 * seconds) - 3, (320 * seconds) + 3);
            Assert.Equal(seconds, group.Seconds!.Value, tolerance: 0.1);
            Assert.Equal(86_400 - seconds, group.Topics[0].RetentionMarginSeconds!.Value, tolerance: 0.1);
            Assert.Equal(
                ["billing-0", "billing-1", "billing-0"],
                group.Topics[0].Partitions.Select(partition => partition.Member!.ClientId)
            );
        });

    [Fact]
    public void Lag_of_a_group_without_members_grows_without_further_searches() =>
        Run(async () =>
        {
            _platform.OrdersCluster.SetGroup(Billing.StoppedAt(Now.AddMinutes(-5)));
            var kafka = new RecordingKafka(_platform.Orders);
            var reader = new ClusterLagReader(kafka, _platform.Clock);
            await reader.ReadAsync(Settings, default);
            kafka.Calls.Clear();
            await _platform.WaitAsync(60);

            var group = (await reader.ReadAsync(Settings, default)).Groups["billing"];

            Assert.Equal("Empty", group.State);
            Assert.Equal(360, group.Seconds!.Value, tolerance: 0.1);
            Assert.Equal([nameof(IKafkaAdmin.DescribeGroupsAsync), nameof(IKafkaAdmin.ListOffsetsAsync)], kafka.Calls);
        });

    [Fact]
    public void Group_that_retention_has_overtaken_has_no_margin() =>
        Run(async () =>
        {
            _platform.OrdersCluster.SetGroup(Billing.StoppedAt(Now.AddHours(-25)));

            var topic = (await NewReader().ReadAsync(Settings, default)).Groups["billing"].Topics[0];

            Assert.InRange(topic.ExpiredRecords, (320 * 3600) - 3, (320 * 3600) + 3);
            Assert.Equal(0, topic.RetentionMarginSeconds);
            Assert.Equal(86_400, topic.Seconds!.Value, tolerance: 0.1);
        });

    [Fact]
    public void Unavailable_coordinator_or_partition_is_unknown_and_not_zero() =>
        Run(async () =>
        {
            foreach (var id in new[] { "a", "b", "c" })
                _platform.OrdersCluster.SetGroup(Billing with { Id = id });
            var reader = NewReader();
            await reader.ReadAsync(Settings, default);
            await MakeUnresponsiveAsync(0);

            var snapshot = await reader.ReadAsync(Settings, default);

            Assert.NotNull(snapshot.Problem);
            Assert.False(snapshot.IsStale);
            Assert.Equal(
                ["Stable", "Stable", GroupLag.UnknownState],
                snapshot.Groups.Values.Select(each => each.State)
            );
            Assert.All(snapshot.Groups.Values, group => Assert.True(group is { Records: null, Seconds: null }));
            Assert.Equal([null, 0, 0], snapshot.Groups["a"].Topics[0].Partitions.Select(each => each.Records));
        });

    [Fact]
    public void Unreachable_cluster_keeps_its_last_groups_as_stale() =>
        Run(async () =>
        {
            _platform.OrdersCluster.SetGroup(Billing);
            var reader = NewReader();
            var before = await reader.ReadAsync(Settings, default);
            for (var broker = 0; broker < 3; broker++)
                await MakeUnresponsiveAsync(broker);

            var snapshot = await reader.ReadAsync(Settings, default);

            Assert.True(snapshot.IsStale);
            Assert.Contains("no broker", snapshot.Problem, StringComparison.Ordinal);
            Assert.Equal(before.ObservedAt, snapshot.ObservedAt);
            Assert.Same(before.Groups["billing"], snapshot.Groups["billing"]);
        });

    [Fact]
    public void Excluded_groups_and_topics_are_omitted() =>
        Run(async () =>
        {
            _platform.OrdersCluster.SetGroup(Billing);
            _platform.OrdersCluster.SetGroup(Billing with { Id = "console-consumer-1" });
            var settings = Settings with
            {
                Groups = new NameSelection { Exclude = ["console-*"] },
                Topics = new NameSelection { Include = ["payments.*"] },
            };

            var snapshot = await NewReader().ReadAsync(settings, default);

            Assert.Empty(Assert.Single(snapshot.Groups.Values).Topics);
        });

    [Fact]
    public void Poller_follows_groups_and_clusters_and_does_not_wait_for_a_cluster_that_hangs() =>
        Run(async () =>
        {
            var frozen = ResourceKey.Of("KafkaCluster", "streaming", "frozen");
            var clusters = new Dictionary<ResourceKey, LagSettings> { [frozen] = Settings, [Orders] = Settings };
            var poller = new ConsumerLagPoller(
                new FrozenKafka(_platform.Kafka),
                _platform.Clock,
                NullLogger<ConsumerLagPoller>.Instance
            );
            var changes = new List<ResourceKey>();
            poller.Changed += changes.Add;
            _platform.OrdersCluster.SetGroup(Billing);
            using var stop = new CancellationTokenSource();
            var running = poller.RunAsync(() => clusters, stop.Token);

            await _platform.WaitAsync(20);
            Assert.Equal(["billing"], poller.Snapshots[Orders].Groups.Keys);
            _platform.OrdersCluster.DeleteGroup("billing");
            await _platform.WaitAsync(20);
            Assert.Empty(poller.Snapshots[Orders].Groups);
            Assert.Equal([Orders, Orders], changes);
            clusters.Remove(Orders);
            await _platform.WaitAsync(2);
            Assert.Empty(poller.Snapshots);

            stop.Cancel();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        });

    private ClusterLagReader NewReader() => new(_platform.Orders, _platform.Clock);

    private async Task MakeUnresponsiveAsync(int broker)
    {
        var pods = await _platform.Api.ListAsync(ResourceType.Pods, "streaming", null, default);
        _platform.Kafka.MakeUnresponsive(pods.Items.Single(pod => pod.Key.Name == $"orders-brokers-{broker}"));
    }

    private void Run(Func<Task> test) =>
        _platform.Run(async () =>
        {
            await _platform.ApplyAsync(Brokers());
            await _platform.WaitAsync(15);
            var config = new Dictionary<string, string> { ["retention.ms"] = "86400000" };
            await _platform.Orders.CreateTopicAsync(Topic, 3, 1, config, default);
            _platform.OrdersCluster.SetTraffic(Topic, 100, Now.AddDays(-3));
            await test();
        });

    private sealed class RecordingKafka(IKafkaAdmin inner) : DelegatingKafkaAdmin
    {
        public List<string> Calls { get; } = [];

        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        )
        {
            Calls.Add(call.Operation);
            return invoke(inner);
        }
    }

    /// <summary>Never responds, except for the cluster <c>orders</c>.</summary>
    private sealed class FrozenKafka(IKafkaAdminProvider others) : KafkaAdminStub, IKafkaAdminProvider
    {
        public IKafkaAdmin For(ResourceKey cluster) => cluster == Orders ? others.For(cluster) : this;

        public override Task<ConsumerGroupsView> DescribeGroupsAsync(
            NameSelection groups,
            CancellationToken cancellationToken
        )
        {
            var response = new TaskCompletionSource<ConsumerGroupsView>();
            cancellationToken.Register(() => response.SetCanceled(cancellationToken));
            return response.Task;
        }
    }
}

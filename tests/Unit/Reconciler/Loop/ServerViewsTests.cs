using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Support.Git;
using GitOpsKafka.Tests.Unit.Cli;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Reconciler.Loop;

public sealed class ServerViewsTests
{
    private static readonly ResourceKey OtherCluster = ResourceKey.Of("KafkaCluster", "streaming", "other");

    private readonly KafkaFake _kafka = new();
    private readonly MemoryLog<ServerViews> _log = new();
    private readonly ViewsFixture _cache;

    public ServerViewsTests()
    {
        _cache = new ViewsFixture(_kafka, _log);
        foreach (var cluster in new[] { World.OrdersCluster, OtherCluster })
        {
            _kafka.Topics[cluster] = ImmutableSortedDictionary.Create<string, TopicView>(StringComparer.Ordinal);
            _kafka.Settings[cluster] = new ClusterSettingsView(
                "id",
                ImmutableSortedDictionary<int, ImmutableSortedDictionary<string, BrokerSetting>>.Empty
            );
        }
    }

    [Fact]
    public async Task View_of_a_cluster_is_invalidated_only_by_a_change_to_its_own_topics()
    {
        var (liveTopics, otherTopic) = (Snapshot(Topic("orders.v1", "orders")), Topic("other.v1", "other"));
        await _cache.RefreshAsync(Clusters, liveTopics, NoUsers);
        Assert.Equal(2, _cache.Topics(liveTopics).Count);

        var views = _cache.Topics(liveTopics.Add(otherTopic.Key, otherTopic));
        Assert.Equal([World.OrdersCluster], views.Keys);
        Assert.Same(views, _cache.Topics(liveTopics.Add(otherTopic.Key, otherTopic)));

        Assert.Empty(_cache.Topics(ImmutableDictionary<ObjectKey, KubeObject>.Empty));
    }

    [Theory]
    [InlineData("Reconciling", 1)]
    [InlineData("Ready", 0)]
    public async Task View_survives_progress_updates_but_not_the_completion_of_a_change(string nextCondition, int views)
    {
        var topic = Topic("orders.v1", "orders");
        await _cache.RefreshAsync(
            Clusters,
            Snapshot(WithCondition(topic, "Reconciling", "1 of 6 partitions moved")),
            NoUsers
        );

        Assert.Equal(
            views,
            _cache
                .Topics(Snapshot(WithCondition(topic, nextCondition, "2 of 6 partitions moved")))
                .Keys.Count(cluster => cluster == World.OrdersCluster)
        );
    }

    [Fact]
    public async Task Moving_a_topic_to_another_cluster_invalidates_the_views_of_both()
    {
        await _cache.RefreshAsync(Clusters, Snapshot(Topic("orders.v1", "orders")), NoUsers);

        Assert.Empty(_cache.Topics(Snapshot(Topic("orders.v1", "other"))));
    }

    [Fact]
    public async Task Change_during_a_refresh_invalidates_the_view()
    {
        var before = Snapshot(Topic("orders.v1", "orders"));
        await _cache.RefreshAsync(Clusters, before, NoUsers);

        _cache.Topics(Snapshot(Topic("orders.v1", "orders")));
        await _cache.RefreshAsync(Clusters, before, NoUsers);

        Assert.Equal([OtherCluster], _cache.Topics(Snapshot(Topic("orders.v1", "orders"))).Keys);
    }

    [Fact]
    public async Task Invalidated_views_are_not_returned()
    {
        var live = Snapshot(Topic("orders.v1", "orders"));
        await _cache.RefreshAsync(Clusters, live, NoUsers);

        var change = new World().PlanOf(World.Cluster());
        _cache.Views.Invalidate([change with { Effects = [new ClusterEffect.Reconfigure([])] }]);

        Assert.Equal([OtherCluster], _cache.Topics(live).Keys);
        Assert.Equal([OtherCluster], _cache.Settings(Clusters).Keys);
    }

    [Fact]
    public async Task Outage_and_recovery_of_a_cluster_are_each_logged_once()
    {
        var topics = _kafka.Topics[OtherCluster];
        _kafka.Topics.Remove(OtherCluster);
        await _cache.RefreshAsync(Clusters, Snapshot(), NoUsers);
        await _cache.RefreshAsync(Clusters, Snapshot(), NoUsers);
        _kafka.Topics[OtherCluster] = topics;
        await _cache.RefreshAsync(Clusters, Snapshot(), NoUsers);

        Assert.Equal(
            [
                "Warning 1005 Failed to query KafkaCluster/streaming/other; its state is unknown: "
                    + "no broker answered in 15 s ",
                "Information 1008 KafkaCluster/streaming/other is reachable again ",
            ],
            _log.Lines
        );
    }

    [Fact]
    public async Task Users_are_queried_only_for_clusters_with_KafkaUsers_and_cached_until_a_KafkaUser_changes()
    {
        var live = Snapshot(User("checkout", "orders"));
        await _cache.RefreshAsync(Clusters, Snapshot(), live);
        Assert.Equal([World.OrdersCluster], _cache.Users(live).Keys);

        Assert.Equal(
            [World.OrdersCluster],
            _cache.Users(live.Add(User("billing", "other").Key, User("billing", "other"))).Keys
        );
        Assert.Empty(_cache.Users(Snapshot(User("checkout", "orders"))));
        Assert.Equal(2, _cache.Topics(Snapshot()).Count);
    }

    [Fact]
    public async Task Request_for_a_topic_invalidates_the_view_although_Kubernetes_shows_no_change()
    {
        var live = Snapshot(Topic("orders.v1", "orders"));
        await _cache.RefreshAsync(Clusters, live, NoUsers);

        _cache.Views.Invalidate([new World().PlanOf(World.Topic())]);

        Assert.Equal([OtherCluster], _cache.Topics(live).Keys);
    }

    [Fact]
    public async Task Response_is_discarded_if_a_topic_changes_while_Kafka_is_queried()
    {
        var newest = Snapshot(Topic("orders.v1", "orders"));
        _kafka.OnTopicQuery = () => _cache.Topics(newest);

        await _cache.RefreshAsync(Clusters, Snapshot(), NoUsers);

        Assert.Equal([OtherCluster], _cache.Topics(newest).Keys);
    }

    [Fact]
    public async Task Four_servers_are_queried_at_a_time_unless_they_are_slow()
    {
        var (time, kafka) = (new FakeTimeProvider(), new HangingKafka());
        var clusters = Enumerable
            .Range(0, 6)
            .Select(number =>
            {
                var json = World.Cluster().Manifest.ToNode();
                json["metadata"]!["name"] = $"cluster-{number}";
                return KubeObject.Of(ResourceKinds.Clusters, json);
            });

        var refresh = new ViewsFixture(kafka, _log, time).RefreshAsync(Snapshot([.. clusters]), Snapshot(), NoUsers);
        Assert.Equal(4, kafka.Queried.Count);

        time.Advance(TimeSpan.FromMilliseconds(100));
        await Eventually.TrueAsync(() => Task.FromResult(kafka.Queried.Count == 6), "the second wave");
        kafka.Outage.SetException(new ServerApiException(isRejection: false, "no broker responded"));
        await refresh;
        Assert.Equal(6, _log.Lines.Count);
    }

    private static ImmutableDictionary<ObjectKey, KubeObject> NoUsers =>
        ImmutableDictionary<ObjectKey, KubeObject>.Empty;

    private static ImmutableDictionary<ObjectKey, KubeObject> Clusters { get; } =
        Snapshot(
            World.Cluster().Manifest,
            World
                .Manifest(
                    "KafkaCluster",
                    "other",
                    """ "version":"4.2.1","controllers":{"replicas":3},"brokers":{"replicas":3} """
                )
                .Manifest
        );

    private static KubeObject WithCondition(KubeObject topic, string condition, string message)
    {
        var json = topic.ToNode();
        json["status"] = new JsonObject
        {
            ["conditions"] = new JsonArray(
                new JsonObject
                {
                    ["type"] = condition,
                    ["status"] = "True",
                    ["message"] = message,
                }
            ),
        };
        return KubeObject.Of(topic.Key.Type, json);
    }

    private static KubeObject Topic(string name, string cluster) =>
        World
            .Manifest(
                "KafkaTopic",
                name,
                $$""" "clusterRef":{"name":"{{cluster}}"},"partitions":3,"replicationFactor":3 """
            )
            .Manifest;

    private static KubeObject User(string name, string cluster) =>
        World.Manifest("KafkaUser", name, $$""" "clusterRef":{"name":"{{cluster}}"} """).Manifest;

    private static ImmutableDictionary<ObjectKey, KubeObject> Snapshot(params KubeObject[] objects) =>
        objects.ToImmutableDictionary(resource => resource.Key);

    private sealed class HangingKafka : KafkaAdminStub, IKafkaAdminProvider
    {
        public ConcurrentQueue<ResourceKey> Queried { get; } = [];

        public TaskCompletionSource Outage { get; } = new();

        public IKafkaAdmin For(ResourceKey cluster)
        {
            Queried.Enqueue(cluster);
            return this;
        }

        public ISchemaRegistry ForRegistry(ResourceKey registry) => throw Unexpected.Call(nameof(ForRegistry));

        protected override async Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        )
        {
            await Outage.Task.WaitAsync(cancellationToken);
            throw Unexpected.Call(call.ToString());
        }
    }
}

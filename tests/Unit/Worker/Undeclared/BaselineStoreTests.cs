using System.Net;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Undeclared;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Worker.Undeclared;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker.Undeclared;

/// <summary>Tests that the baseline and its reports survive failed writes and restarts.</summary>
public sealed class BaselineStoreTests : IAsyncLifetime, IEventPublisher
{
    private readonly FailingApi _api = new(new SimulatedKubernetes(new FakeTimeProvider(), new Random(1)));
    private readonly List<PlatformEvent> _published = [];
    private BaselineStore _store = null!;
    private KubeObject _cluster = null!;
    private ObservedState _observed = null!;
    private bool _isPublisherDown;

    public async Task InitializeAsync()
    {
        var manifest = ExternalWorld.Cluster(""", "clusterId": "c1" """).Manifest;
        _cluster = await _api.ApplyAsync(manifest, new ApplyOptions("kubectl"), default);
        var empty = new World().Observed;
        _observed = new ObservedState(
            empty.Objects.SetItem(_cluster.Key.Type, empty.OfType(_cluster.Key.Type).Add(_cluster.Key, _cluster))
        );
        Restart();
        await ScanAsync();
    }

    public Task DisposeAsync() => Task.CompletedTask;

    Task IEventPublisher.PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken)
    {
        if (_isPublisherDown)
            throw new IOException("the spool is full");
        _published.AddRange(events);
        return Task.CompletedTask;
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Failed_write_neither_loses_nor_repeats_a_report(int successfulWrites)
    {
        _api.RemainingWrites = successfulWrites;
        await Assert.ThrowsAsync<KubernetesApiException>(() => ScanAsync("orders"));
        await Assert.ThrowsAsync<KubernetesApiException>(() => ScanAsync("orders"));

        _api.RemainingWrites = int.MaxValue;
        await ScanAsync("orders");
        Restart();
        await ScanAsync("orders");

        Assert.Single(_published);
    }

    [Fact]
    public async Task Next_worker_publishes_what_was_saved_before_a_crash()
    {
        _isPublisherDown = true;
        await Assert.ThrowsAsync<IOException>(() => ScanAsync("orders"));

        _isPublisherDown = false;
        Restart();
        await ScanAsync("orders");

        Assert.Single(_published);
    }

    [Fact]
    public async Task Event_keeps_its_id_if_a_crash_repeats_it_and_a_new_occurrence_has_another()
    {
        _api.RemainingWrites = 1;
        await Assert.ThrowsAsync<KubernetesApiException>(() => ScanAsync("orders"));
        _api.RemainingWrites = int.MaxValue;
        Restart();

        await ScanAsync();
        await ScanAsync("orders");

        Assert.Equal([2, 1, 1], _published.CountBy(data => data.EventId).Select(group => group.Value));
    }

    [Fact]
    public async Task Second_of_two_concurrent_scans_publishes_nothing()
    {
        var outdated = await _store.LoadAsync(_cluster, _observed, default);
        await ScanAsync("orders");

        var failure = await Assert.ThrowsAsync<KubernetesApiException>(() => SaveAsync(outdated, ["orders"]));

        Assert.True(failure.IsConflict);
        Assert.Single(_published);
    }

    [Fact]
    public async Task Ten_thousand_topics_with_random_names_fit_and_an_unchanged_scan_writes_nothing()
    {
        var random = new Random(1);
        var topics = Enumerable.Range(0, 10_000).Select(_ => $"orders.{random.GetHexString(32)}").ToArray();
        await _store.DeleteAsync(_cluster, await _store.LoadAsync(_cluster, _observed, default), default);
        await ScanAsync(topics);

        _api.RemainingWrites = 0;
        await ScanAsync(topics);

        var stored = await _store.LoadAsync(_cluster, _observed, default);
        Assert.Equal(10_000, stored.Baseline!.Parts[InventoryPart.Topics].Objects.Count);
        Assert.InRange(stored.ConfigMap!.Json.GetRawText().Length, 0, 500_000);
        Assert.Empty(_published);
    }

    [Theory]
    [InlineData("not Base64")]
    [InlineData("bm90IGd6aXAgYXQgYWxs")]
    public async Task Damaged_baseline_is_replaced_without_a_report(string text)
    {
        await OverwriteAsync(text, pending: "");

        Assert.NotNull((await _store.LoadAsync(_cluster, _observed, default)).Damage);
        await ScanAsync("orders");
        Assert.Empty(_published);
        await ScanAsync();
        Assert.Single(_published);
    }

    [Fact]
    public async Task Stored_change_cannot_name_a_resource_of_another_server()
    {
        UndeclaredChange[] changes = [new("KafkaTopic/bank/loans", [new UndeclaredField("kafka", null, "1")])];
        await OverwriteAsync("", BaselineConfigMap.Encode(changes));

        await ScanAsync();

        Assert.Equal(ExternalWorld.Key, Assert.Single(_published).About);
    }

    [Fact]
    public async Task Topic_that_is_hidden_is_not_removed_but_a_deleted_one_is()
    {
        await ScanAsync("deleted", "hidden");
        _published.Clear();
        var stored = await _store.LoadAsync(_cluster, _observed, default);
        var inventory = new Inventory();

        var known = stored.Baseline!.TopicsIn(ScanScope.Of(_cluster)!);
        await ClusterScanLoop.ReadAsync(new HidingKafka(), inventory, known, default);
        await SaveAsync(stored, inventory);

        var drift = Assert.IsType<PlatformEvent.DriftDetected>(Assert.Single(_published));
        Assert.Equal("kafka.topics[deleted]", drift.Deltas[0].Path);
    }

    private void Restart() => _store = new BaselineStore(_api, this);

    private async Task OverwriteAsync(string baseline, string pending) =>
        await _api.ApplyAsync(
            BaselineConfigMap.Render(_cluster, baseline, pending, stored: null),
            new ApplyOptions("kubectl"),
            default
        );

    private async Task ScanAsync(params string[] topics) =>
        await SaveAsync(await _store.LoadAsync(_cluster, _observed, default), topics);

    private Task SaveAsync(StoredBaseline stored, string[] topics)
    {
        var config = ImmutableSortedDictionary<string, string>.Empty.Add("retention.ms", "60000");
        var views = topics.ToImmutableSortedDictionary(name => name, name => new TopicView(name, [], config));
        return SaveAsync(stored, new Inventory().AddTopics(new TopicListing(views)));
    }

    private Task SaveAsync(StoredBaseline stored, Inventory inventory)
    {
        var declared = new DeclaredObjects(ExternalWorld.Key, _observed, []);
        var comparison = new BaselineComparison(
            stored.Baseline,
            inventory,
            ScanScope.Of(_cluster)!,
            declared,
            declared
        );
        return _store.SaveAsync(_cluster, stored, comparison, _observed, default);
    }

    private sealed class FailingApi(IKubernetesApi inner) : DelegatingKubernetesApi(inner)
    {
        public int RemainingWrites { get; set; } = int.MaxValue;

        protected override Task<T> WriteAsync<T>(string operation, ObjectKey key, Func<Task<T>> write) =>
            RemainingWrites-- > 0
                ? write()
                : throw new KubernetesApiException(HttpStatusCode.GatewayTimeout, "Timeout", "the request timed out");
    }

    /// <summary>Lists nothing, and denies the topic <c>hidden</c> and the quotas.</summary>
    private sealed class HidingKafka : KafkaAdminStub
    {
        private static readonly ServerApiException Denied = new(isRejection: true, "denied");

        public override Task<TopicListing> ListTopicsAsync(CancellationToken cancellationToken) =>
            Task.FromResult(new TopicListing(ImmutableSortedDictionary<string, TopicView>.Empty));

        public override Task<ImmutableSortedDictionary<string, TopicView>> DescribeTopicsAsync(
            IReadOnlyCollection<string>? names,
            CancellationToken cancellationToken
        ) =>
            names!.Contains("hidden")
                ? throw Denied
                : Task.FromResult(ImmutableSortedDictionary<string, TopicView>.Empty);

        public override Task<UserListing> ListUsersAsync(string? name, CancellationToken cancellationToken) =>
            Task.FromResult(
                new UserListing(ImmutableSortedDictionary<string, UserView>.Empty) { QuotasFailure = Denied }
            );
    }
}

using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Tests.Support.Time;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Simulation.Kubernetes;

public sealed class WatchTests
{
    private readonly VirtualClock _clock = new();
    private readonly SimulatedKubernetes _api;

    public WatchTests() =>
        _api = new SimulatedKubernetes(
            _clock,
            new Random(1),
            new SimulatedKubernetesOptions { BookmarkInterval = TimeSpan.FromMinutes(1) }
        );

    [Fact]
    public async Task Watch_from_the_version_of_a_list_receives_every_change()
    {
        var list = await _api.ListAsync(ResourceType.ConfigMaps, "streaming", null, default);
        await ApplyAsync("""{"a": "1"}""");
        await ApplyAsync("""{"a": "2"}""");
        await _api.DeleteAsync(ConfigMap("orders", "{}").Key, null, default);

        var received = await TakeAsync(3, list.ResourceVersion, null);

        Assert.Equal(
            [WatchEventType.Added, WatchEventType.Modified, WatchEventType.Deleted],
            received.Select(change => change.Type)
        );
        Assert.Equal(
            received.Select(change => change.ResourceVersion),
            received.Select(change => change.Object!.ResourceVersion)
        );
    }

    [Fact]
    public async Task Object_that_no_longer_matches_the_selector_is_reported_as_deleted()
    {
        var list = await _api.ListAsync(ResourceType.ConfigMaps, null, null, default);
        await ApplyAsync("{}", """{"team": "payments"}""");
        await ApplyAsync("{}", """{"team": "orders"}""");
        await ApplyAsync("{}", """{"team": "payments"}""");

        var received = await TakeAsync(3, list.ResourceVersion, "team in (payments, billing),!paused");

        Assert.Equal(
            [WatchEventType.Added, WatchEventType.Deleted, WatchEventType.Added],
            received.Select(change => change.Type)
        );
    }

    [Fact]
    public async Task Watch_from_a_compacted_version_fails_as_expired()
    {
        var list = await _api.ListAsync(ResourceType.ConfigMaps, null, null, default);
        await ApplyAsync("""{"a": "1"}""");
        _api.Compact();

        var exception = await Assert.ThrowsAsync<KubernetesApiException>(() =>
            TakeAsync(1, list.ResourceVersion, null)
        );

        Assert.True(exception.IsExpired);
    }

    [Fact]
    public void Idle_watch_sends_bookmarks_with_newer_versions() =>
        new SimulationLoop(_clock, SimulationLimits.Strict).Run(async () =>
        {
            var list = await _api.ListAsync(ResourceType.ConfigMaps, null, null, default);
            var topic = await _api.ApplyAsync(Topic("orders.v1", 6), new ApplyOptions("gitopskafka"), default);
            using var compactionTimer = _clock.CreateTimer(
                _ => _api.Compact(),
                null,
                TimeSpan.FromSeconds(59),
                Timeout.InfiniteTimeSpan
            );

            var task = TakeAsync(1, list.ResourceVersion, null);
            await Task.Delay(TimeSpan.FromSeconds(30), _clock);
            var laterTopic = await _api.ApplyAsync(Topic("orders.v2", 6), new ApplyOptions("gitopskafka"), default);

            var received = Assert.Single(await task);
            Assert.Equal(WatchEventType.Bookmark, received.Type);
            Assert.Equal(laterTopic.ResourceVersion, received.ResourceVersion);
            Assert.NotEqual(topic.ResourceVersion, received.ResourceVersion);
        });

    [Fact]
    public void Watch_ends_when_it_is_canceled() =>
        new SimulationLoop(_clock, SimulationLimits.Strict).Run(async () =>
        {
            using var stop = new CancellationTokenSource(TimeSpan.FromSeconds(5), _clock);
            await Assert.ThrowsAnyAsync<OperationCanceledException>(async () =>
            {
                await foreach (var _ in _api.WatchAsync(ResourceType.ConfigMaps, null, null, "1", stop.Token)) { }
            });
            Assert.Equal(TimeSpan.FromSeconds(5), _clock.Elapsed);
        });

    private Task<KubeObject> ApplyAsync(string data, string labels = "{}") =>
        _api.ApplyAsync(ConfigMap("orders", data, labels), new ApplyOptions("gitopskafka"), default);

    private async Task<List<WatchEvent>> TakeAsync(int count, string version, string? selector)
    {
        var received = new List<WatchEvent>();
        await foreach (var change in _api.WatchAsync(ResourceType.ConfigMaps, "streaming", selector, version, default))
        {
            received.Add(change);
            if (received.Count == count)
                break;
        }

        return received;
    }
}

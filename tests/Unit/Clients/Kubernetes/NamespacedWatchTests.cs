using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using Microsoft.Extensions.Logging.Abstractions;
using WatchScope = GitOpsKafka.Clients.Kubernetes.Watching.WatchScope;

namespace GitOpsKafka.Tests.Unit.Clients.Kubernetes;

/// <summary>Tests a cache that watches several namespaces.</summary>
public sealed class NamespacedWatchTests
{
    private readonly SimulatedKubernetes _api = new(TimeProvider.System, new Random(1));

    [Fact]
    public async Task Cache_merges_its_namespaces_and_is_synced_only_when_all_are_listed()
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        foreach (var @namespace in new[] { "fast", "slow", "other" })
            await CreateAsync(@namespace, "first");
        var api = new SlowNamespaceApi(_api);
        var scope = new WatchScope(ResourceType.ConfigMaps, "fast, slow,fast");
        var cache = new WatchCache(api, scope, TimeProvider.System, new Random(1), NullLogger<WatchCache>.Instance);

        var run = cache.RunAsync(timeout.Token);
        await cache.WaitForChangeAsync(0, timeout.Token);
        Assert.Equal((false, true, null), (cache.IsSynced, cache.IsStale, cache.LastSyncedAt));

        api.Release.SetResult();
        await cache.WaitForSyncAsync(timeout.Token);
        var version = cache.Version;
        await CreateAsync("fast", "second");
        while (cache.Snapshot.Count < 3)
            version = await cache.WaitForChangeAsync(version, timeout.Token);

        Assert.Equal(
            ["fast/first", "fast/second", "slow/first"],
            cache.Snapshot.Keys.Order().Select(key => $"{key.Namespace}/{key.Name}")
        );
        Assert.Empty(cache.Deletions.All);
        await timeout.CancelAsync();
        await run;
    }

    private Task<KubeObject> CreateAsync(string @namespace, string name)
    {
        var json = new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = "ConfigMap",
            ["metadata"] = new JsonObject { ["name"] = name, ["namespace"] = @namespace },
        };
        return _api.ApplyAsync(KubeObject.Of(ResourceType.ConfigMaps, json), new ApplyOptions("kubectl"), default);
    }

    private sealed class SlowNamespaceApi(IKubernetesApi inner) : DelegatingKubernetesApi(inner)
    {
        public TaskCompletionSource Release { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public override async Task<ObjectList> ListAsync(
            ResourceType type,
            string? @namespace,
            string? labelSelector,
            CancellationToken cancellationToken
        )
        {
            if (@namespace == "slow")
                await Release.Task.WaitAsync(cancellationToken);
            return await base.ListAsync(type, @namespace, labelSelector, cancellationToken);
        }
    }
}

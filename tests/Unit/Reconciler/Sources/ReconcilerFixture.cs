using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Reconciler;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Support.Git;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Reconciler.Sources;

/// <summary>
/// Runs the reconciler with the configured repository <c>platform</c> against a simulated API server, to which tests
/// can apply GitSources.
/// </summary>
internal sealed class ReconcilerFixture : IAsyncDisposable
{
    private static readonly ApplyOptions Kubectl = new("kubectl");

    // Only a failing test reaches this timeout.
    private readonly CancellationTokenSource _timeout = new(TimeSpan.FromMinutes(1));
    private readonly CancellationTokenSource _stop = new();
    private readonly SimulatedKubernetes _api = new(TimeProvider.System, new Random(1));
    private readonly ServiceProvider _services;
    private readonly Task _watchTask;

    /// <param name="namespaces">The namespaces to watch; null for all.</param>
    /// <param name="configure">Changes the configuration keys.</param>
    public ReconcilerFixture(
        bool hasRepository = true,
        string? namespaces = null,
        Action<Dictionary<string, string?>>? configure = null
    )
    {
        PlatformRepository = new OriginRepository(Folder.Folder("platform.git"));
        PlatformRepository.Commit("main", ("README.md", "Our Kafka platform"));
        var settings = new Dictionary<string, string?>
        {
            ["Git:Url"] = hasRepository ? PlatformRepository.Path : "",
            ["Reconciler:GitSourcesOnly"] = (!hasRepository).ToString(),
            ["Git:CacheDirectory"] = Folder.Folder("cache"),
        };
        configure?.Invoke(settings);
        var caches = new WatchCaches(_api, namespaces, TimeProvider.System, new Random(1), NullLoggerFactory.Instance);
        _services = new ServiceCollection()
            .AddLogging()
            .AddMetrics()
            .AddSingleton(TimeProvider.System)
            .AddSingleton<IKubernetesApi>(_api)
            .AddKafkaAdmins()
            .AddSingleton<IEventPublisher>(Publisher)
            .AddSingleton(caches)
            .AddReconciler(new ConfigurationBuilder().AddInMemoryCollection(settings).Build())
            .BuildServiceProvider();
        _watchTask = caches.RunAsync(_stop.Token);
    }

    public IKubernetesApi Api => _api;

    public TemporaryFolder Folder { get; } = new();

    /// <summary>The repository that is configured in the reconciler's options.</summary>
    public OriginRepository PlatformRepository { get; }

    public AwaitableEventPublisher Publisher { get; } = new();

    public TrackedSources Sources => _services.GetRequiredService<TrackedSources>();

    private ReconcilerHostedService Process =>
        _services.GetServices<IHostedService>().OfType<ReconcilerHostedService>().Single();

    public Task StartAsync() => Process.StartAsync(_stop.Token);

    /// <summary>Applies a GitSource.</summary>
    /// <param name="spec">The spec as JSON.</param>
    public Task ApplySourceAsync(string name, string spec, string @namespace = "payments") =>
        _api.ApplyAsync(
            KubeObject.Of(
                ResourceKinds.Sources,
                JsonNode.Parse(
                    $$"""{"apiVersion":"gitopskafka.io/v1alpha1","kind":"GitSource","metadata":{"name":"{{name}}","namespace":"{{@namespace}}"},"spec":{{spec}} }"""
                )!
            ),
            Kubectl,
            default
        );

    public Task ApplySecretAsync(string name, params (string Key, string Value)[] data) =>
        _api.ApplyAsync(
            KubeObject.Of(
                ResourceType.Secrets,
                new JsonObject
                {
                    ["apiVersion"] = "v1",
                    ["kind"] = "Secret",
                    ["metadata"] = new JsonObject { ["name"] = name, ["namespace"] = "payments" },
                    ["data"] = new JsonObject(
                        data.Select(entry =>
                            KeyValuePair.Create(
                                entry.Key,
                                (JsonNode?)Convert.ToBase64String(Encoding.UTF8.GetBytes(entry.Value))
                            )
                        )
                    ),
                }
            ),
            Kubectl,
            default
        );

    /// <summary>Applies a KafkaTopic that is labeled as managed by a source.</summary>
    /// <param name="sourceLabel">The value of the source label.</param>
    public Task ApplyTopicAsync(string name, string sourceLabel) =>
        _api.ApplyAsync(
            KubeObject.Of(
                ResourceKinds.Topics,
                JsonNode.Parse(
                    $$"""
                    {"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaTopic","metadata":{"name":"{{name}}","namespace":"payments","labels":{"gitopskafka.io/source":"{{sourceLabel}}"} },
                     "spec":{"clusterRef":{"name":"main"},"partitions":3,"replicationFactor":3} }
                    """
                )!
            ),
            Kubectl,
            default
        );

    public Task DeleteSourceAsync(string name) =>
        _api.DeleteAsync(new ObjectKey(ResourceKinds.Sources, "payments", name), null, default);

    public Task<T> WaitForEventAsync<T>(Func<T, bool> predicate)
        where T : PlatformEvent => Publisher.NextAsync(predicate, _timeout.Token);

    /// <summary>Waits until the Ready condition of a GitSource has the given reason, and returns the status.</summary>
    public async Task<GitSourceStatus> WaitForReasonAsync(string name, string reason)
    {
        var (items, version) = await _api.ListAsync(ResourceKinds.Sources, null, null, default);
        if (
            items.Select(item => MatchStatus(item, name, reason)).FirstOrDefault(status => status is not null) is
            { } current
        )
            return current;
        await foreach (var change in _api.WatchAsync(ResourceKinds.Sources, null, null, version, _timeout.Token))
        {
            if (change.Object is { } live && MatchStatus(live, name, reason) is { } updated)
                return updated;
        }

        throw new InvalidOperationException("The watch ended before the GitSource reported the expected reason.");
    }

    public async ValueTask DisposeAsync()
    {
        await Process.StopAsync(default);
        await _stop.CancelAsync();
        await _watchTask;
        await _services.DisposeAsync();
        PlatformRepository.Dispose();
        Folder.Dispose();
        _stop.Dispose();
        _timeout.Dispose();
    }

    private static GitSourceStatus? MatchStatus(KubeObject live, string name, string reason) =>
        live.Key.Name == name
        && ResourceJson.Read<GitSource>(live.Json).Status is { Conditions: [var ready, ..] } status
        && ready.Reason == reason
            ? status
            : null;
}

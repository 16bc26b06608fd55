using GitOpsKafka.Tests.Integration.Generated.Kafka;
using GitOpsKafka.Tests.Integration.Generated.Kubernetes;
using GitOpsKafka.Tests.Integration.Generated.Services;

namespace GitOpsKafka.Tests.Integration.Generated;

/// <summary>
/// The servers that the replayed histories share, one history at a time. Each starts when a history first needs it.
/// Thread-safe.
/// </summary>
public sealed class ReplayServers : IAsyncLifetime
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Task> _starting = [];
    private readonly ConcurrentStack<IAsyncDisposable> _owned = new();

    /// <summary>The reason why the tests cannot run on this machine, or null if they can.</summary>
    public string? SkipReason { get; } =
        TestDependencies.Current is var parts
            ? parts.ControllersSkipReason ?? parts.KafkaSkipReason ?? parts.GitSkipReason
            : null;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        // A history has reported any failure to start.
        await Task.WhenAll(_starting.Values).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        while (_owned.TryPop(out var server))
            await server.DisposeAsync();
    }

    internal Task<GitServer> GetGitAsync() => GetAsync("git", async () => Own(await GitServer.StartAsync(default)));

    /// <summary>Returns the broker with the event topics and the topics of Kafka Connect.</summary>
    internal Task<KafkaBroker> GetEventBrokerAsync() =>
        GetAsync("events", async () => Own(await KafkaBroker.StartNewAsync(default)));

    internal Task<RealKafka> GetKafkaAsync(string host, int brokers) =>
        GetAsync($"{host} with {brokers} brokers", async () => Own(await ExternalKafka.StartAsync(host, brokers)));

    internal Task<RealKubernetes> GetKubernetesAsync() => GetAsync("kubernetes", async () =>
        {
            var kubernetes = Own(new RealKubernetes());
            await kubernetes.StartAsync();
            return kubernetes;
        });

    internal Task<RealConnect> GetConnectAsync() => GetAsync("connect", async () =>
        {
            var storage = await GetEventBrokerAsync();
            var connect = Own(new RealConnect());
            await connect.StartAsync(storage);
            return connect;
        });

    internal Task<RealRegistry> GetRegistryAsync() => GetAsync("registry", async () =>
        {
            var registry = Own(new RealRegistry());
            await registry.StartAsync();
            return registry;
        });

    private Task<T> GetAsync<T>(string name, Func<Task<T>> start)
    {
        lock (_gate)
        {
            if (!_starting.TryGetValue(name, out var server))
                _starting[name] = server = Task.Run(start);
            return (Task<T>)server;
        }
    }

    private T Own<T>(T server)
        where T : IAsyncDisposable
    {
        _owned.Push(server);
        return server;
    }
}

using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Clients.Lag;
using GitOpsKafka.Core.Lag;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Groups;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.KafkaState;
using GitOpsKafka.Tests.Support.Consoles;
using GitOpsKafka.Ui.Hosting;
using GitOpsKafka.Ui.Pages.Resources;
using GitOpsKafka.Ui.Views;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Microsoft.Playwright;

namespace GitOpsKafka.Tests.Integration.Ui;

/// <summary>
/// Serves the console of a <see cref="SharedCluster"/> to a viewer who may read only the namespace <c>shop</c>. Kafka
/// is polled only in <see cref="PollAsync"/>. Not thread-safe.
/// </summary>
public sealed class TenantConsole : IAsyncLifetime, IDisposable
{
    /// <summary>A request with this header comes from a viewer who may read everything.</summary>
    public const string OwnerHeader = "X-Owner";

    private static readonly LagSettings Lag = new(TimeSpan.FromSeconds(30));

    private readonly CancellationTokenSource _stop = new();
    private readonly FakeTimeProvider _time = new(new DateTimeOffset(2026, 3, 1, 12, 0, 0, TimeSpan.Zero));
    private FailingKafka _kafka = null!;
    private ClusterLagReader _lag = null!;
    private LoopbackConsole _console = null!;
    private Task _watching = Task.CompletedTask;
    private ConsoleBrowser? _browser;

    internal ConsoleBrowser Browser => _browser!;

    public async Task InitializeAsync()
    {
        var cluster = new SharedCluster(_time);
        await cluster.CreateAsync();
        _kafka = new FailingKafka(cluster.Kafka);
        _lag = new ClusterLagReader(_kafka, _time);
        var caches = new WatchCaches(cluster.Kubernetes, null, _time, new Random(2), NullLoggerFactory.Instance);
        _watching = caches.RunAsync(_stop.Token);
        await caches.WaitForSyncAsync(_stop.Token);
        _console = await LoopbackConsole.StartAsync(
            port: 0,
            requiresToken: false,
            services =>
            {
                services.Remove(services.Single(service => service.ImplementationType == typeof(ResourceLoops)));
                services
                    .AddSingleton<TimeProvider>(_time)
                    .AddSingleton<IViewerResolver, Resolver>()
                    .AddSingleton<IKubernetesApi>(cluster.Kubernetes)
                    .AddSingleton<IKafkaAdminProvider>(_kafka)
                    .AddSingleton(caches);
            },
            _stop.Token
        );
        cluster.WriteHistory(_console.Services.GetRequiredService<AuditIndex>());
        await PollAsync();
    }

    /// <summary>Opens a new session on a phone after a successful poll, or skips the test without Chromium.</summary>
    public async Task<IPage> OpenAsync()
    {
        Skip.If(TestDependencies.Current.ChromiumSkipReason is not null, TestDependencies.Current.ChromiumSkipReason);
        await PollAsync();
        _browser ??= await ConsoleBrowser.StartAsync(_console.Url);
        var page = await _browser.OpenAsync();
        await page.SetViewportSizeAsync(390, 844);
        return page;
    }

    /// <summary>Lets all cached results expire, and polls Kafka.</summary>
    /// <param name="fails">Selects the operations that fail from now on, with the marker in their message.</param>
    public async Task PollAsync(Func<string, bool>? fails = null)
    {
        _kafka.Fails = fails;
        _time.Advance(TimeSpan.FromMinutes(6));
        var poller = _console.Services.GetRequiredService<KafkaStatePoller>();
        poller.Watch(Viewer.Unrestricted, SharedCluster.Key, "shop.orders");
        await poller.AdvanceAsync(_stop.Token);
        var snapshot = await _lag.ReadAsync(Lag, _stop.Token);
        _console.Services.GetRequiredService<ConsumerGroups>().Record(SharedCluster.Key, snapshot, Lag);
    }

    public async Task DisposeAsync()
    {
        if (_browser is not null)
            await _browser.DisposeAsync();
        await _console.DisposeAsync();
        await _stop.CancelAsync();
        await _watching;
    }

    public void Dispose() => _stop.Dispose();

    private sealed class Resolver : IViewerResolver
    {
        public ValueTask<Viewer?> ResolveAsync(HttpContext context) =>
            ValueTask.FromResult<Viewer?>(
                context.Request.Headers.ContainsKey(OwnerHeader) ? Viewer.Unrestricted : Viewer.OfNamespaces("shop")
            );
    }

    private sealed class FailingKafka(IKafkaAdminProvider inner) : DelegatingKafkaAdmin, IKafkaAdminProvider
    {
        public Func<string, bool>? Fails { get; set; }

        public IKafkaAdmin For(ResourceKey cluster) => this;

        public ISchemaRegistry ForRegistry(ResourceKey registry) => inner.ForRegistry(registry);

        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) =>
            Fails?.Invoke(call.Operation) == true
                ? Task.FromException<T>(new ServerApiException(isRejection: false, $"{call}: hush-error"))
                : invoke(inner.For(SharedCluster.Key));
    }
}

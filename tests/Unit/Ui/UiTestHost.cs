using System.Net;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Tests.Support.Git;
using GitOpsKafka.Ui;
using GitOpsKafka.Ui.Views;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Ui;

/// <summary>Runs the console in the test process, on simulated Kubernetes and Kafka and without a socket.</summary>
internal sealed class UiTestHost : IAsyncDisposable
{
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(60);

    private readonly CancellationTokenSource _stop = new();
    private readonly MemoryLog<UiTestHost> _failures = new();
    private readonly WebApplication _app;
    private readonly Task _watching;

    private UiTestHost(Action<IServiceCollection>? configure, Action<IEndpointRouteBuilder>? map)
    {
        Kubernetes = new SimulatedKubernetes(Time, new Random(1));
        Kafka = new SimulatedKafka(Kubernetes, Time, TimeSpan.Zero);
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseTestServer();
        builder.Logging.SetMinimumLevel(LogLevel.Error).AddProvider(new SingleLoggerProvider(_failures));
        builder
            .Services.AddSingleton<TimeProvider>(Time)
            .AddSingleton<IViewerResolver>(_ => new Resolver(this))
            .AddSingleton<IKubernetesApi>(Kubernetes)
            .AddSingleton<IKafkaAdminProvider>(Kafka)
            .AddSingleton(new WatchCaches(Kubernetes, null, Time, new Random(2), NullLoggerFactory.Instance))
            .AddUi();
        configure?.Invoke(builder.Services);
        _app = builder.Build();
        var routes = _app.MapUi();
        map?.Invoke(routes);
        _watching = Caches.RunAsync(_stop.Token);
    }

    public FakeTimeProvider Time { get; } = new(new DateTimeOffset(2026, 3, 1, 12, 0, 0, TimeSpan.Zero));

    public SimulatedKubernetes Kubernetes { get; }

    public SimulatedKafka Kafka { get; }

    /// <summary>The viewer of the following requests; null for a request without a session.</summary>
    public Viewer? Viewer { get; set; } = Viewer.Unrestricted;

    public IServiceProvider Services => _app.Services;

    public WatchCaches Caches => Services.GetRequiredService<WatchCaches>();

    public HttpClient Client => field ??= _app.GetTestClient();

    /// <param name="configure">Adds or replaces services.</param>
    /// <param name="map">Adds routes.</param>
    public static async Task<UiTestHost> StartAsync(
        Action<IServiceCollection>? configure = null,
        Action<IEndpointRouteBuilder>? map = null
    )
    {
        var host = new UiTestHost(configure, map);
        await host.Caches.WaitForSyncAsync(host._stop.Token).WaitAsync(Deadline);
        await host._app.StartAsync(host._stop.Token);
        return host;
    }

    /// <summary>
    /// Applies a resource and its status, and waits until the caches have it. The status gets the current generation
    /// unless it has one.
    /// </summary>
    /// <param name="json">The resource. Its <c>apiVersion</c> may be omitted.</param>
    public async Task<KubeObject> ApplyAsync(string json)
    {
        var node = JsonNode.Parse(json)!.AsObject();
        node["apiVersion"] ??= ResourceKinds.ApiVersion;
        var type = ResourceKinds.Get(node["kind"]!.GetValue<string>()).Type;
        var status = node["status"]?.DeepClone().AsObject();
        node.Remove("status");
        var options = new ApplyOptions("test", Force: true);
        var live = await Kubernetes.ApplyAsync(KubeObject.Of(type, node), options, _stop.Token);
        if (status is not null)
        {
            status["observedGeneration"] ??= live.Generation;
            live = await Kubernetes.ApplyStatusAsync(live.ToApplyPatch("status", status), options, _stop.Token);
        }

        await Caches.WaitForAsync(live);
        return live;
    }

    /// <summary>Returns the body of a response, and fails with the logged exceptions if its status differs.</summary>
    public async Task<string> GetTextAsync(string url, HttpStatusCode expected = HttpStatusCode.OK)
    {
        using var response = await Client.GetAsync(new Uri(url, UriKind.Relative), _stop.Token);
        var failures = string.Join('\n', _failures.Lines);
        Assert.True(response.StatusCode == expected, $"GET {url} returned {response.StatusCode}\n{failures}");
        return await response.Content.ReadAsStringAsync(_stop.Token);
    }

    public async Task<IHtmlDocument> GetPageAsync(string url, HttpStatusCode expected = HttpStatusCode.OK) =>
        await new HtmlParser().ParseDocumentAsync(await GetTextAsync(url, expected), _stop.Token);

    /// <param name="url">The URL of the page, without the prefix of the API.</param>
    public async Task<JsonElement> GetJsonAsync(string url, HttpStatusCode expected = HttpStatusCode.OK) =>
        JsonElement.Parse(await GetTextAsync(Links.Api + url, expected));

    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync(CancellationToken.None);
        await _stop.CancelAsync();
        await _watching;
        await _app.DisposeAsync();
        _stop.Dispose();
    }

    private sealed class Resolver(UiTestHost host) : IViewerResolver
    {
        public ValueTask<Viewer?> ResolveAsync(HttpContext context) => ValueTask.FromResult(host.Viewer);
    }
}

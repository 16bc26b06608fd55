using System.Diagnostics.Metrics;
using System.Net;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Applying;
using GitOpsKafka.Tests.Support.Git;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Clients.Kubernetes;

public sealed class StatusRejectionReporterTests : IDisposable
{
    private static readonly ApplyOptions AsStatusWriter = new(MetadataKeys.StatusManager);

    private static readonly KubeObject Source = KubeObject.Of(
        ResourceKinds.Get("GitSource").Type,
        JsonNode.Parse("""{"metadata": {"name": "payments", "namespace": "payments", "uid": "uid-1"}}""")!
    );

    private readonly ServiceProvider _services = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private readonly MetricRecorder _metrics;
    private readonly FakeTimeProvider _time = new();
    private readonly MemoryLog<StatusRejectionReporter> _log = new();
    private readonly RejectingKubernetes _server = new();
    private readonly IKubernetesApi _api;

    public StatusRejectionReporterTests()
    {
        var meters = _services.GetRequiredService<IMeterFactory>();
        _metrics = new MetricRecorder(meters);
        var author = new KubernetesEventAuthor("reconciler", "reconciler-0");
        _api = new StatusRejectionReporter(author, meters, _time, _log).Observe(_server);
    }

    [Theory]
    [InlineData(HttpStatusCode.UnprocessableEntity, 3, 1)]
    [InlineData(HttpStatusCode.Forbidden, 3, 1)]
    [InlineData(HttpStatusCode.InternalServerError, 3, 1)]
    [InlineData(HttpStatusCode.Conflict, 0, 0)]
    [InlineData(HttpStatusCode.NotFound, 0, 0)]
    [InlineData(HttpStatusCode.ServiceUnavailable, 0, 0)]
    public async Task Rejections_are_all_counted_and_reported_once(HttpStatusCode status, int counted, int reported)
    {
        for (var attempt = 0; attempt < 3; attempt++)
            await FailAsync(status);

        Assert.Equal((counted, reported, reported), ((int)_metrics.Total, _log.Lines.Count, _server.Events.Count));
    }

    [Fact]
    public async Task Rejection_is_reported_again_after_a_success_and_after_its_event_has_expired()
    {
        await FailAsync(HttpStatusCode.Forbidden);
        _server.Failure = null;
        await _api.ApplyStatusAsync(Source, AsStatusWriter, default);
        await FailAsync(HttpStatusCode.Forbidden);
        _time.Advance(TimeSpan.FromMinutes(58));
        await FailAsync(HttpStatusCode.Forbidden);
        Assert.Equal(2, _server.Events.Count);

        _time.Advance(TimeSpan.FromMinutes(2));
        await FailAsync(HttpStatusCode.Forbidden);

        Assert.Equal(3, _server.Events.Count);
    }

    [Fact]
    public async Task Apply_is_reported_only_if_it_stores_a_status()
    {
        _server.Failure = HttpStatusCode.Forbidden;
        var asWorker = new ApplyOptions(MetadataKeys.FieldManager);

        await Assert.ThrowsAsync<KubernetesApiException>(() => _api.ApplyAsync(Source, asWorker, default));
        await Assert.ThrowsAsync<KubernetesApiException>(() => _api.ApplyAsync(Source, AsStatusWriter, default));

        Assert.Equal(1, _metrics.Total);
        Assert.Equal("uid-1", Assert.Single(_server.Events).At("involvedObject", "uid")?.GetString());
    }

    [Fact]
    public async Task Timeout_of_etcd_is_no_rejection()
    {
        _server.Message = "etcdserver: request timed out";

        await FailAsync(HttpStatusCode.InternalServerError);

        Assert.Equal((0.0, 0), (_metrics.Total, _server.Events.Count));
    }

    [Fact]
    public async Task At_most_ten_rejections_are_reported_in_a_minute()
    {
        _server.Failure = HttpStatusCode.Forbidden;
        var events = new List<int>();
        for (var minute = 0; minute < 2; minute++)
        {
            for (var writer = 0; writer < 15; writer++)
            {
                var options = new ApplyOptions($"writer-{writer}");
                await Assert.ThrowsAsync<KubernetesApiException>(() => _api.ApplyStatusAsync(Source, options, default));
            }

            events.Add(_server.Events.Count);
            _time.Advance(TimeSpan.FromMinutes(1));
        }

        Assert.Equal([10, 15], events);
        Assert.Equal(30, _metrics.Total);
    }

    public void Dispose()
    {
        _metrics.Dispose();
        _services.Dispose();
    }

    private async Task FailAsync(HttpStatusCode status)
    {
        _server.Failure = status;
        var error = await Assert.ThrowsAsync<KubernetesApiException>(() =>
            _api.ApplyStatusAsync(Source, AsStatusWriter, default)
        );
        Assert.Equal(status, error.Status);
    }

    private sealed class RejectingKubernetes()
        : DelegatingKubernetesApi(new SimulatedKubernetes(TimeProvider.System, new Random(1)))
    {
        public HttpStatusCode? Failure { get; set; }

        public string Message { get; set; } = ".status.missing: field not declared in schema";

        public List<KubeObject> Events { get; } = [];

        public override Task<KubeObject> ApplyAsync(
            KubeObject desired,
            ApplyOptions options,
            CancellationToken cancellationToken
        ) => ApplyStatusAsync(desired, options, cancellationToken);

        public override Task<KubeObject> ApplyStatusAsync(
            KubeObject desired,
            ApplyOptions options,
            CancellationToken cancellationToken
        ) =>
            Failure is { } status
                ? Task.FromException<KubeObject>(new KubernetesApiException(status, $"{status}", Message))
                : Task.FromResult(desired);

        public override Task CreateAsync(KubeObject desired, CancellationToken cancellationToken)
        {
            Events.Add(desired);
            return Task.CompletedTask;
        }
    }
}

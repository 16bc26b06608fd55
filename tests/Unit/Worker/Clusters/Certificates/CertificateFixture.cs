using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Support.Git;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Worker.Clusters.Certificates;
using GitOpsKafka.Worker.Operations;
using GitOpsKafka.Worker.Writes;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Certificates;

/// <summary>
/// A TLS cluster of two brokers in a simulated API server, with workers that reconcile its certificates.
/// </summary>
internal sealed class CertificateFixture : IKafkaAdminProvider, ITlsProbe, IEventPublisher, IDisposable
{
    private static readonly ApplyOptions Options = new(MetadataKeys.FieldManager);

    private readonly List<ServiceProvider> _workers = [];

    public CertificateFixture() => Api = new SimulatedKubernetes(Clock, new Random(1));

    public FakeTimeProvider Clock { get; } = new(new DateTimeOffset(2026, 3, 1, 12, 0, 0, TimeSpan.Zero));

    public SimulatedKubernetes Api { get; }

    /// <summary>The thumbprint of the certificate that each broker serves, by host name.</summary>
    public Dictionary<string, string> ServedThumbprints { get; } = [];

    /// <summary>The ids of the brokers that received a reload request, in order.</summary>
    public List<int> Reloads { get; } = [];

    /// <summary>The ids of the brokers that do not respond to a reload request.</summary>
    public HashSet<int> UnresponsiveBrokers { get; } = [];

    public MemoryLog<CertificateFixture> Log { get; } = new();

    /// <summary>The events that the workers published to the audit log.</summary>
    public List<PlatformEvent> PublishedEvents { get; } = [];

    public static KafkaCluster Cluster(string? annotations = null) =>
        ResourceJson.Read<KafkaCluster>(JsonElement.Parse(Manifest(annotations)));

    public Task ApplyClusterAsync(string? annotations = null, bool hasInternalTls = false) =>
        Api.ApplyAsync(
            KubeObject.Of(ResourceKinds.Clusters, JsonElement.Parse(Manifest(annotations, hasInternalTls))),
            Options,
            default
        );

    /// <summary>Starts or restarts a node's pod at the current time.</summary>
    public async Task StartPodAsync(string pod)
    {
        await Api.DeleteAsync(new ObjectKey(ResourceType.Pods, "streaming", pod), null, default);
        var started = KubeObject.Of(
            ResourceType.Pods,
            JsonElement.Parse(
                $$"""
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "{{pod}}", "namespace": "streaming", "labels": {"gitopskafka.io/cluster": "orders"} },
                 "spec": {"containers": [{"name": "kafka", "image": "apache/kafka:4.2.1"}]},
                 "status": {"containerStatuses": [{"name": "kafka", "state": {"running": {"startedAt": "{{Clock.GetUtcNow():yyyy-MM-ddTHH:mm:ssZ}}"} } }] } }
                """
            )
        );
        await Api.ApplyAsync(started, Options, default);
        await Api.ApplyStatusAsync(started, Options, default);
    }

    /// <summary>Creates the services of a worker.</summary>
    /// <param name="api">The worker's Kubernetes API, or null for the simulated API server.</param>
    public ServiceProvider CreateWorker(IKubernetesApi? api = null)
    {
        var worker = new ServiceCollection()
            .AddLogging(logging => logging.SetMinimumLevel(LogLevel.Trace).AddProvider(new SingleLoggerProvider(Log)))
            .AddMetrics()
            .AddSingleton<TimeProvider>(Clock)
            .AddSingleton(api ?? Api)
            .AddSingleton<IKafkaAdminProvider>(this)
            .AddSingleton<ITlsProbe>(this)
            .AddSingleton<IEventPublisher>(this)
            .AddSingleton(new WorkerName("worker-0"))
            .AddSingleton<KubernetesEventRecorder>()
            .AddSingleton<WriteRecorder>()
            .AddSingleton<WorkerAssignment>()
            .AddSingleton<OperationStore>()
            .AddSingleton<OperationRecorder>()
            .AddSingleton(new WatchCaches(Api, null, Clock, new Random(1), NullLoggerFactory.Instance))
            .AddCertificates(new ConfigurationBuilder().Build().GetSection("Certificates"))
            .BuildServiceProvider();
        _workers.Add(worker);
        return worker;
    }

    public async Task<ObservedState> ObserveAsync()
    {
        var observed = ObservedState.Unknown;
        foreach (var type in new[] { ResourceType.Services, ResourceType.Pods })
            observed = observed with
            {
                Objects = observed.Objects.Add(
                    type,
                    (await Api.ListAsync(type, null, null, default)).Items.ToImmutableDictionary(item => item.Key)
                ),
            };
        return observed;
    }

    public async Task<CertificateReconcileResult?> ReconcileAsync(ServiceProvider worker) =>
        await worker
            .GetRequiredService<CertificateReconciler>()
            .ReconcileAsync(
                Cluster(),
                generation: null,
                await ObserveAsync(),
                ImmutableDictionary<string, string>.Empty,
                default
            );

    /// <summary>Makes every broker serve the certificate that its Secret currently contains.</summary>
    public async Task LoadCertificatesAsync()
    {
        foreach (var pod in new[] { "orders-brokers-0", "orders-brokers-1" })
            await LoadCertificatesAsync(pod);
    }

    public async Task LoadCertificatesAsync(string pod)
    {
        var statefulSet = pod[..pod.LastIndexOf('-')];
        ServedThumbprints[$"{pod}.{statefulSet}.streaming.svc"] = Certificate
            .ReadAll(await ReadSecretTextAsync($"{statefulSet}-certs", $"{pod}.crt"))[0]
            .Thumbprint;
    }

    public Task<KubeObject?> GetSecretAsync(string name) =>
        Api.GetAsync(new ObjectKey(ResourceType.Secrets, "streaming", name), default);

    public async Task<string> ReadSecretTextAsync(string secret, string file) =>
        Encoding.UTF8.GetString((await GetSecretAsync(secret))!.At("data", file)!.Value.GetBytesFromBase64());

    public async Task<IReadOnlyList<string>> GetKubernetesEventsAsync() =>
        [
            .. (await Api.ListAsync(ResourceType.Events, null, null, default)).Items.Select(item =>
                $"{item.At("type")} {item.At("reason")}: {item.At("message")}"
            ),
        ];

    public IKafkaAdmin For(ResourceKey cluster) => new FakeAdmin(this);

    public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken)
    {
        PublishedEvents.AddRange(events);
        return Task.CompletedTask;
    }

    public Task<string?> ThumbprintAsync(string host, int port, CancellationToken cancellationToken) =>
        Task.FromResult(ServedThumbprints.GetValueOrDefault(host));

    public void Dispose() => _workers.ForEach(worker => worker.Dispose());

    private static string Manifest(string? annotations, bool hasInternalTls = false) =>
        $$"""
            {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaCluster", "metadata": {"name": "orders", "namespace": "streaming", "annotations": {{annotations
                ?? "{}"}} },
             "spec": {"version": "4.2.1", "brokers": {"replicas": 2}, "controllers": {"replicas": 1}, "internalTls": {{(
                hasInternalTls ? "true" : "false"
            )}},
              "listeners": [{"name": "tls", "port": 9093, "tls": true, "authentication": {"type": "mtls"} }] } }
            """;

    private sealed class FakeAdmin(CertificateFixture fixture) : KafkaAdminStub
    {
        public override Task ReloadCertificatesAsync(int broker, string listener, CancellationToken cancellationToken)
        {
            if (fixture.UnresponsiveBrokers.Contains(broker))
                throw new ServerApiException(isRejection: false, "no broker answered in 15 s");
            Assert.Contains(listener, new[] { "tls", "replication" });
            fixture.Reloads.Add(broker);
            return Task.CompletedTask;
        }
    }
}

using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Tests.Support.Bus;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Worker.Clusters.Certificates;
using GitOpsKafka.Worker.Operations;
using GitOpsKafka.Worker.Runner;
using GitOpsKafka.Worker.Runner.Reporting;
using GitOpsKafka.Worker.Scheduling;
using GitOpsKafka.Worker.Writes;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Integration.Certificates;

/// <summary>
/// A real broker whose certificates the worker manages. The Secrets are in a simulated API server, and the test copies
/// them to the broker's folder.
/// </summary>
internal sealed class CertificateEnvironment : IAsyncDisposable
{
    private readonly SimulatedClusterResources _cluster = new();
    private readonly MountedSecretFolder _folder = new();
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly CancellationTokenSource _stop = new();
    private ServiceProvider? _services;
    private KafkaAdmin? _admin;
    private Task _watching = Task.CompletedTask;

    public KafkaBroker Broker { get; private set; } = null!;

    public LoopbackBroker Kafka { get; private set; } = null!;

    public string BootstrapServers => _port.Address;

    public static async Task<CertificateEnvironment> StartAsync(KafkaDistribution distribution)
    {
        var environment = new CertificateEnvironment();
        await environment.BuildAsync(distribution);
        return environment;
    }

    /// <summary>
    /// Runs one pass of the worker's certificate loop, then updates the mounted Secret as the kubelet does.
    /// </summary>
    /// <remarks>
    /// A broker responds to a reload request before its network threads have loaded the certificate, which they do one
    /// after another. The worker waits 15 s between two checks. Without a delay, the test could mistake the first
    /// thread's certificate for that of all threads.
    /// </remarks>
    /// <returns>Whether the worker is still waiting for nodes.</returns>
    public async Task<bool> ReconcileAsync()
    {
        var isPending = await _services!.ReconcileOnceAsync<CertificateLoop>() != LoopResult.Done;
        await Task.Delay(500);
        _folder.Update(await _cluster.GetSecretAsync("orders-brokers-certs"));
        return isPending;
    }

    public Task AnnotateAsync(string name, string value) =>
        _cluster.Api.PatchAsync(
            new ObjectKey(ResourceKinds.Clusters, "streaming", "orders"),
            new()
            {
                ["metadata"] = new System.Text.Json.Nodes.JsonObject
                {
                    ["annotations"] = new System.Text.Json.Nodes.JsonObject { [name] = value },
                },
            },
            "kubectl",
            default
        );

    /// <summary>Waits until the worker's caches contain the annotation.</summary>
    public Task WaitForCachedAnnotationAsync(string annotation, string value) =>
        Eventually.TrueAsync(
            () =>
                Task.FromResult(
                    _services!
                        .GetRequiredService<WatchCaches>()
                        .Observe()[ResourceKinds.Clusters]
                        .Values.Single()
                        .Annotation(annotation) == value
                ),
            annotation
        );

    public async Task<IReadOnlyList<Certificate>> GetTrustedCertificatesAsync(CaKind kind) =>
        Certificate.ReadAll(
            await _cluster.ReadSecretTextAsync(CertificateSecrets.TrustSecretName("orders", kind), "ca.crt")
        );

    public Task<string> GetClusterTrustPemAsync() => _cluster.ReadSecretTextAsync("orders-cluster-ca", "ca.crt");

    public Task<IssuedCertificate> IssueClientCertificateAsync() => _cluster.IssueClientCertificateAsync("billing");

    public async Task<IReadOnlyList<string>> GetEventReasonsAsync() =>
        [
            .. (await _cluster.Api.ListAsync(ResourceType.Events, null, null, default)).Items.Select(item =>
                item.At("reason")!.Value.GetString()!
            ),
        ];

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _watching;
        _services?.Dispose();
        _admin?.Dispose();
        await Broker.DisposeAsync();
        _folder.Dispose();
        _port.Dispose();
        _stop.Dispose();
    }

    private async Task BuildAsync(KafkaDistribution distribution)
    {
        Broker = await KafkaBroker.FormatNewAsync(default, distribution);
        _admin = new KafkaAdmin(Broker.BootstrapServers, TimeSpan.FromSeconds(15));
        Kafka = new LoopbackBroker(_admin, Broker.NodeId);
        await _cluster.CreateAsync(
            $$"""
            {"version": "4.3.1", "brokers": {"replicas": 1},
             "listeners": [{"name": "external", "port": {{_port.Number}}, "type": "nodeport", "tls": true, "authentication": {"type": "mtls"} }] }
            """
        );
        _services = BuildServices();
        var caches = _services.GetRequiredService<WatchCaches>();
        _watching = caches.RunAsync(_stop.Token);
        await caches.WaitForSyncAsync(default);
        await ReconcileAsync();
        await BrokerListeners.AddAsync(
            Broker,
            "EXTERNAL",
            _port,
            "SSL",
            "ssl.keystore.type=PEM",
            $"ssl.keystore.location={_folder.File("orders-brokers-0.pem")}",
            "ssl.truststore.type=PEM",
            $"ssl.truststore.location={_folder.File(CertificateSecrets.ClientsTrustFile)}",
            "ssl.client.auth=required"
        );
        await _admin.CreateTopicAsync("orders.v1", 1, 1, new Dictionary<string, string>(), default);
    }

    private ServiceProvider BuildServices() =>
        new ServiceCollection()
            .AddLogging()
            .AddMetrics()
            .AddSingleton(TimeProvider.System)
            .AddSingleton<IKubernetesApi>(_cluster.Api)
            .AddSingleton<IKafkaAdminProvider>(Kafka)
            .AddSingleton<ITlsProbe>(Kafka)
            .AddSingleton<IEventPublisher>(new SimulatedBus(TimeProvider.System, new Random(1)))
            .AddSingleton(new WorkerName("worker-0"))
            .AddSingleton<KubernetesEventRecorder>()
            .AddSingleton<WriteRecorder>()
            .AddSingleton<WorkerAssignment>()
            .AddSingleton<OperationStore>()
            .AddSingleton<OperationRecorder>()
            .AddSingleton(
                new WatchCaches(_cluster.Api, null, TimeProvider.System, new Random(1), NullLoggerFactory.Instance)
            )
            .AddCertificates(new ConfigurationBuilder().Build().GetSection("Certificates"))
            .BuildServiceProvider();
}

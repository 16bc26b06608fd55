using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Nodes;
using GitOpsKafka.Clients.Connect;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connect.Rendering;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Tests.Integration.Certificates;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Worker.Runner;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Integration.Connect;

/// <summary>
/// A real broker and a real Connect worker. The GitOpsKafka worker renders and configures the Connect worker from
/// resources in a simulated API server.
/// </summary>
internal sealed class ConnectEnvironment : IAsyncDisposable
{
    /// <summary>The value of <c>${secrets:post:password}</c>.</summary>
    public const string Password = "open sesame 4711";

    private static readonly ResourceKey Shop = ResourceKey.Of(KafkaConnect.KindName, "streaming", "shop");

    private readonly SimulatedKubernetes _api = new(TimeProvider.System, new Random(1));
    private readonly CancellationTokenSource _stop = new();
    private readonly ConnectPod _pod = new();
    private readonly KafkaBroker _broker;
    private readonly KafkaAdmin _admin;
    private readonly ConnectApis _connectApis;
    private readonly ServiceProvider _worker;
    private readonly Task _nodes;

    private ConnectEnvironment(KafkaBroker broker)
    {
        _broker = broker;
        _admin = new KafkaAdmin(broker.BootstrapServers, TimeSpan.FromSeconds(15));
        var options = new KafkaAdminOptions();
        options.Bootstrap[$"{Shop}"] = _pod.Url;
        _connectApis = new ConnectApis(Options.Create(options));
        _nodes = new SimulatedNodes(
            _api,
            TimeProvider.System,
            new Random(2),
            new NodeTiming(TimeSpan.FromMilliseconds(50), TimeSpan.FromMilliseconds(50), TimeSpan.Zero)
        ).RunAsync(_stop.Token);
        _worker = TestWorkerServices
            .Create(_api, new LoopbackBroker(_admin, broker.NodeId), TimeProvider.System)
            .AddSingleton<IConnectApiProvider>(_connectApis)
            .BuildServiceProvider();
    }

    /// <summary>The product's client for the REST API of the Connect worker.</summary>
    public IConnectApi ConnectApi => _connectApis.For(Shop);

    public static async Task<ConnectEnvironment> StartAsync(KafkaDistribution kafka)
    {
        // The version in the name of the jar can differ from that of the distribution.
        var fileConnectors = new DirectoryInfo(Path.Combine(kafka.Home, "libs")).GetFiles("connect-file-*.jar")[0].Name;
        var environment = new ConnectEnvironment(await KafkaBroker.StartNewAsync(default, kafka));
        foreach (var topic in new[] { "letters", "parcels" })
            await environment._admin.CreateTopicAsync(topic, 1, 1, new Dictionary<string, string>(), default);

        // The official image has the file connectors, but not on the class path.
        await environment.CommitAsync(
            KafkaConnect.KindName,
            "shop",
            $$"""
            {"bootstrapServers": "{{environment._broker.BootstrapServers}}", "version": "{{kafka.Version}}", "jvm": {"heap": "256Mi"}, "secrets": [{"name": "post"}], "config": {"value.converter": "org.apache.kafka.connect.storage.StringConverter", "offset.flush.interval.ms": 1000},
             "template": {"extraEnv": [{"name": "CLASSPATH", "value": "/opt/kafka/libs/{{fileConnectors}}"}]} }
            """
        );
        environment._pod.MountSecret("post", "topic", "parcels");
        environment._pod.MountSecret("post", "password", Password);
        await environment._pod.StartAsync(
            kafka,
            await environment.GetAsync(new ObjectKey(ResourceType.ConfigMaps, "streaming", "shop-connect-config")),
            await environment.GetAsync(ConnectRenderer.StatefulSetKeyOf(Shop))
        );
        return environment;
    }

    /// <summary>Applies a resource as if it had been committed.</summary>
    public Task CommitAsync(string kind, string name, string spec) => _worker.CommitAsync(kind, name, spec);

    /// <inheritdoc cref="Commits.TryCommitAsync"/>
    internal Task<Outcome> TryCommitAsync(string kind, string name, string spec) =>
        _worker.TryCommitAsync(kind, name, spec);

    /// <summary>
    /// Creates a connector in Connect as the product does, but with the local folders of the pod and without a
    /// KafkaConnector resource.
    /// </summary>
    public Task CreateConnectorAsync(string name, string spec) =>
        ConnectApi.CreateConnectorAsync(
            name,
            ConnectorState.Running,
            ConnectorConfig
                .Of((KafkaConnector)Commits.Desired(KafkaConnector.KindName, name, spec).Value)
                .ToDictionary(setting => setting.Key, setting => _pod.Localize(setting.Value), StringComparer.Ordinal),
            default
        );

    /// <summary>Reads the first records of a topic as text.</summary>
    public async Task<string> ReadAsync(string topic, int count) =>
        (
            await _broker.Distribution.RunToolAsync(
                "kafka-console-consumer.sh",
                null,
                CancellationToken.None,
                "--bootstrap-server",
                _broker.BootstrapServers,
                "--topic",
                topic,
                "--from-beginning",
                "--max-messages",
                $"{count}",
                "--timeout-ms",
                "60000"
            )
        )
            .EnsureSuccess()
            .Output;

    public async Task<KubeObject> GetAsync(ObjectKey key) => (await _api.GetAsync(key, default))!;

    public async ValueTask DisposeAsync()
    {
        await _pod.DisposeAsync();
        await _stop.CancelAsync();
        await _nodes;
        await _worker.DisposeAsync();
        _connectApis.Dispose();
        _admin.Dispose();
        await _broker.DisposeAsync();
        _stop.Dispose();
    }
}

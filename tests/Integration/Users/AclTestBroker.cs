using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Integration.Certificates;
using GitOpsKafka.Tests.Support.Workers;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Integration.Users;

/// <summary>
/// A real broker with an authorizer and a SCRAM listener. A worker creates its users from the resources in a simulated
/// API server.
/// </summary>
internal sealed class AclTestBroker : IAsyncDisposable
{
    public const string Topic = "orders.v1";

    /// <summary>
    /// The authorizer configuration. Anonymous clients are super users, so that the operator can still use the
    /// unauthenticated listener of the harness.
    /// </summary>
    public static readonly Dictionary<string, string> AuthorizerConfig = new()
    {
        ["authorizer.class.name"] = "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        ["super.users"] = "User:ANONYMOUS",
    };

    private readonly SimulatedKubernetes _api = new(TimeProvider.System, new Random(1));
    private readonly TempFolder _folder = new("access");
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private KafkaBroker? _broker;
    private KafkaAdmin? _admin;
    private ServiceProvider? _worker;

    public KafkaAdmin Admin => _admin!;

    public string ScramBootstrap => _port.Address;

    public static async Task<AclTestBroker> StartAsync(KafkaDistribution distribution)
    {
        var testBroker = new AclTestBroker();
        await testBroker.InitializeAsync(distribution);
        return testBroker;
    }

    /// <summary>Applies a committed KafkaUser and writes the client properties from its Secret to a file.</summary>
    /// <param name="acls">The items of <c>spec.acls</c>, as comma-separated JSON objects.</param>
    public async Task CommitUserAsync(string name, string acls)
    {
        await _worker!.CommitAsync(
            KafkaUser.KindName,
            name,
            $$"""{"clusterRef": {"name": "orders"}, "authentication": {"type": "scram-sha-512"}, "acls": [{{acls}}]}"""
        );

        var secret = await _api.GetAsync(new ObjectKey(ResourceType.Secrets, "streaming", name), default);
        await File.WriteAllBytesAsync(
            PropertiesFileOf(name),
            secret!.At("data", "login.properties")!.Value.GetBytesFromBase64()
        );
        await Eventually.TrueAsync(
            async () => (await _admin!.DescribeUsersAsync(name, default)).ContainsKey(name),
            $"the broker to report user {name}"
        );
    }

    /// <summary>Runs one of Kafka's command-line clients on the test topic as the given user.</summary>
    public Task<ToolRun> RunClientAsync(string user, string? input, string tool, params string[] options) =>
        _broker!.Distribution.RunToolAsync(
            tool,
            input,
            CancellationToken.None,
            [
                "--bootstrap-server",
                _port.Address,
                "--topic",
                Topic,
                "--command-config",
                PropertiesFileOf(user),
                .. options,
            ]
        );

    public async ValueTask DisposeAsync()
    {
        _worker?.Dispose();
        _admin?.Dispose();
        if (_broker is not null)
            await _broker.DisposeAsync();
        _port.Dispose();
        _folder.Dispose();
    }

    private string PropertiesFileOf(string user) => _folder.File($"{user}.properties");

    private async Task InitializeAsync(KafkaDistribution distribution)
    {
        _broker = await KafkaBroker.FormatNewAsync(default, distribution, AuthorizerConfig);
        await BrokerListeners.AddAsync(
            _broker,
            "LOGIN",
            _port,
            "SASL_PLAINTEXT",
            "sasl.enabled.mechanisms=SCRAM-SHA-512",
            "scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;"
        );
        _admin = new KafkaAdmin(_broker.BootstrapServers, TimeSpan.FromSeconds(15));
        await _admin.CreateTopicAsync(Topic, 1, 1, new Dictionary<string, string>(), default);
        await CreateClusterAsync();
        _worker = TestWorkerServices
            .Create(_api, new LoopbackBroker(_admin, _broker.NodeId), TimeProvider.System)
            .BuildServiceProvider();
    }

    private async Task CreateClusterAsync()
    {
        var cluster = KubeObject.Of(
            ResourceKinds.Clusters,
            JsonElement.Parse(
                $$"""
                {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaCluster", "metadata": {"name": "orders", "namespace": "streaming"},
                 "spec": {"version": "4.3.1", "brokers": {"replicas": 1}, "authorization": {"type": "simple"}, "listeners": [{"name": "login", "port": 9093, "authentication": {"type": "scram-sha-512"} }]},
                 "status": {"listeners": [{"name": "login", "bootstrapServers": "{{_port.Address}}"}]} }
                """
            )
        );
        await _api.ApplyAsync(cluster, new ApplyOptions(MetadataKeys.FieldManager), default);
        await _api.ApplyStatusAsync(cluster, new ApplyOptions(MetadataKeys.StatusManager), default);
    }
}

using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Integration.Certificates;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Worker.Users;
using GitOpsKafka.Worker.Writes;
using Microsoft.Extensions.DependencyInjection;
using CertificateAuthority = GitOpsKafka.Core.Certificates.CertificateAuthority;

namespace GitOpsKafka.Tests.Integration.Users;

/// <summary>
/// Real brokers with an authorizer, a SCRAM listener and an mTLS listener. A worker reconciles their users from the
/// resources in a simulated API server.
/// </summary>
internal sealed class RotationCluster : IAsyncDisposable
{
    public const string Topic = "orders.v1";

    private static readonly TimeSpan CertificateLifetime = TimeSpan.FromDays(30);

    private readonly SimulatedKubernetes _api = new(TimeProvider.System, new Random(1));
    private readonly CertificateAuthority _ca = CertificateAuthority.Create("orders CA", CertificateLifetime, Now);
    private readonly TempFolder _folder = new("rotation");
    private readonly List<(LoopbackPort Scram, LoopbackPort Mtls)> _ports = [];
    private KafkaBrokers? _brokers;
    private KafkaAdmin? _admin;
    private ServiceProvider? _worker;

    /// <summary>The <c>connections.max.reauth.ms</c> of the brokers.</summary>
    public long SessionMs { get; init; } = BrokerDefaults.SessionMs;

    public int BrokerCount => _ports.Count;

    public string ScramBootstrap => string.Join(',', _ports.Select(ports => ports.Scram.Address));

    public string MtlsBootstrap => string.Join(',', _ports.Select(ports => ports.Mtls.Address));

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    /// <summary>Starts the brokers, and creates the topic with one partition on each.</summary>
    public async Task StartAsync(KafkaDistribution distribution, int brokerCount)
    {
        _brokers = await KafkaBrokers.FormatForPodsAsync(brokerCount, distribution, "QAECAwQFBgcICQoLDA0ODw", default);
        var node = CertificateIssuer.ForNode(
            _ca,
            null,
            new NodeNames("orders", [LoopbackPort.Host]),
            CertificateLifetime,
            Now
        );
        await File.WriteAllTextAsync(_folder.File("node.pem"), node.RevealKeystore());
        await File.WriteAllTextAsync(_folder.File("ca.crt"), _ca.CertificatesPem);
        foreach (var broker in _brokers.Nodes)
            await ConfigureAsync(broker);
        await Task.WhenAll(_brokers.Nodes.Select(broker => broker.StartAsync(default)));

        _admin = new KafkaAdmin(_brokers.BootstrapServers, TimeSpan.FromSeconds(30));
        await _admin.CreateTopicAsync(
            Topic,
            brokerCount,
            1,
            new Dictionary<string, string> { ["min.insync.replicas"] = "1" },
            default
        );
        await CreateResourcesAsync();
        _worker = TestWorkerServices
            .Create(_api, new LoopbackBroker(_admin, 0), TimeProvider.System)
            .BuildServiceProvider();
    }

    /// <summary>Lets the worker apply a user that may write to the topic.</summary>
    /// <param name="gracePeriod">Null for a user without graceful rotation.</param>
    public Task CommitUserAsync(string name, string type, string? gracePeriod)
    {
        var rotation = gracePeriod is null ? "" : $$""", "rotation": {"gracePeriod": "{{gracePeriod}}"}""";
        return _worker!.CommitAsync(
            KafkaUser.KindName,
            name,
            $$"""
            {"clusterRef": {"name": "orders"}, "authentication": {"type": "{{type}}"{{rotation}} }, "quotas": {"producerByteRate": "10Mi"},
             "acls": [{"resource": {"type": "topic", "name": "{{Topic}}"}, "operations": ["Write"]}]}
            """
        );
    }

    public Task RequestRotationAsync(string name, string request) =>
        _api.PatchAsync(
            new ObjectKey(ResourceKinds.Users, "streaming", name),
            JsonNode
                .Parse($$"""{"metadata": {"annotations": {"{{MetadataKeys.Rotate}}": "{{request}}"} } }""")!
                .AsObject(),
            "kubectl-annotate",
            default
        );

    /// <summary>Deletes the resource, and lets the worker finalize it.</summary>
    public async Task RemoveUserAsync(string name)
    {
        var key = new ObjectKey(ResourceKinds.Users, "streaming", name);
        await _api.DeleteConfirmedAsync(key);
        var live = (await _api.GetAsync(key, default))!;
        var remover = _worker!.GetRequiredService<UserRemovalLoop>();
        using var writes = WriteScope.Begin(ResourceKinds.ResourceOf(key));
        Assert.True(await remover.RemoveAsync(live, ResourceKinds.ParentOf(live)!, default));
    }

    public async Task<KubeObject> ReadSecretAsync(string name) =>
        (await _api.GetAsync(new ObjectKey(ResourceType.Secrets, "streaming", name), default))!;

    public async ValueTask DisposeAsync()
    {
        if (_worker is not null)
            await _worker.DisposeAsync();
        _admin?.Dispose();
        if (_brokers is not null)
            await _brokers.DisposeAsync();
        foreach (var (scram, mtls) in _ports)
        {
            scram.Dispose();
            mtls.Dispose();
        }

        _folder.Dispose();
    }

    private async Task ConfigureAsync(KafkaBroker broker)
    {
        _ports.Add((LoopbackPort.Reserve(), LoopbackPort.Reserve()));
        await File.AppendAllLinesAsync(
            broker.SettingsFile,
            [
                .. AclTestBroker.AuthorizerConfig.Select(setting => $"{setting.Key}={setting.Value}"),
                $"{BrokerDefaults.SessionName}={SessionMs}",
            ]
        );
        await BrokerListeners.ConfigureAsync(
            broker,
            "LOGIN",
            _ports[^1].Scram,
            "SASL_PLAINTEXT",
            "sasl.enabled.mechanisms=SCRAM-SHA-512",
            "scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;"
        );
        await BrokerListeners.ConfigureAsync(
            broker,
            "TLS",
            _ports[^1].Mtls,
            "SSL",
            "ssl.client.auth=required",
            "ssl.keystore.type=PEM",
            $"ssl.keystore.location={_folder.File("node.pem")}",
            "ssl.truststore.type=PEM",
            $"ssl.truststore.location={_folder.File("ca.crt")}",
            $"ssl.principal.mapping.rules={Principals.ClientMappingRules}"
        );
    }

    private async Task CreateResourcesAsync()
    {
        await ApplyAsync(
            ResourceKinds.Clusters,
            "orders",
            $$"""
            "spec": {"version": "4.3.1", "brokers": {"replicas": {{BrokerCount}} }, "authorization": {"type": "simple"}, "listeners": [
              {"name": "login", "port": 9093, "authentication": {"type": "scram-sha-512"} },
              {"name": "tls", "port": 9094, "tls": true, "authentication": {"type": "mtls"} }]}
            """
        );
        var certificate = $"\"ca.crt\": \"{Encode(_ca.CertificatesPem)}\"";
        await ApplyAsync(ResourceType.Secrets, "orders-cluster-ca", $$""" "data": { {{certificate}} } """);
        await ApplyAsync(
            ResourceType.Secrets,
            "orders-clients-ca-key",
            $$""" "data": { {{certificate}}, "ca.key": "{{Encode(_ca.Key.Reveal())}}" } """
        );
    }

    private Task<KubeObject> ApplyAsync(ResourceType type, string name, string fields) =>
        _api.ApplyAsync(
            KubeObject.Of(
                type,
                JsonElement.Parse(
                    $$"""{"apiVersion": "{{type.ApiVersion}}", "kind": "{{type.Kind}}", "metadata": {"name": "{{name}}", "namespace": "streaming"}, {{fields}} }"""
                )
            ),
            new ApplyOptions(MetadataKeys.FieldManager),
            default
        );

    private static string Encode(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));
}

using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Credentials;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Tests.Support.Bus;
using GitOpsKafka.Worker.Clusters.Certificates;
using GitOpsKafka.Worker.Runner;
using GitOpsKafka.Worker.Runner.Reporting;
using GitOpsKafka.Worker.Writes;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Integration.Certificates;

/// <summary>
/// A real broker of a KafkaCluster with <c>internalTls</c> and authorization. It uses the rendered configuration,
/// except for folders and addresses, and the certificates that the worker manages in a simulated API server.
/// </summary>
internal sealed class SecuredBrokerEnvironment : IAsyncDisposable
{
    public static readonly ResourceKey Orders = ResourceKey.Parse("KafkaCluster/streaming/orders");

    private readonly SimulatedClusterResources _cluster = new();
    private readonly MountedSecretFolder _folder = new();
    private readonly TempFolder _jwksCas = new("jwks-ca");
    private readonly LoopbackPort _replication = LoopbackPort.Reserve();
    private readonly LoopbackPort _external = LoopbackPort.Reserve();
    private KafkaBroker? _broker;

    public int BrokerId => _broker!.NodeId;

    /// <summary>The port of the internal listener, which the nodes and the operator use.</summary>
    public LoopbackPort Replication => _replication;

    /// <summary>
    /// The address of the listener for clients, which authenticate with certificates from the clients CA.
    /// </summary>
    public string External => _external.Address;

    public KafkaBroker Broker => _broker!;

    /// <param name="customize">Changes the spec. Its listeners must have reserved loopback ports.</param>
    /// <param name="jwksCa">The content of each OAuth listener's <c>caSecretRef</c>.</param>
    /// <param name="root">The issuer of both CAs. By default, the worker generates them.</param>
    public static async Task<SecuredBrokerEnvironment> StartAsync(
        KafkaDistribution distribution,
        Action<JsonNode>? customize = null,
        string? jwksCa = null,
        CompanyRoot? root = null
    )
    {
        var environment = new SecuredBrokerEnvironment();
        try
        {
            await environment.BuildAsync(distribution, customize, jwksCa, root);
            return environment;
        }
        catch
        {
            await environment.DisposeAsync();
            throw;
        }
    }

    /// <summary>Creates the admin clients as the product's processes do.</summary>
    /// <param name="time">The clock that determines when the clients check for a new certificate.</param>
    public KafkaAdmins CreateAdmins(TimeProvider time) =>
        new(
            _cluster.Api,
            Options.Create(
                new KafkaAdminOptions { Bootstrap = { [Orders.ToString()] = $"ssl://{_replication.Address}" } }
            ),
            time
        );

    public async Task<KafkaCredentials> GetOperatorCredentialsAsync() =>
        OperatorSecret.Read(await _cluster.GetSecretAsync("orders-operator-certs"))!;

    /// <summary>Deletes the operator's certificate and lets the worker issue a new one.</summary>
    public Task RenewOperatorCertificateAsync() => RenewAsync("orders-operator-certs");

    /// <summary>
    /// Deletes the broker's certificate, lets the worker issue a new one and copies it to the broker's folder.
    /// </summary>
    /// <returns>The thumbprint of the new certificate.</returns>
    public async Task<string> RenewNodeCertificateAsync()
    {
        await RenewAsync("orders-brokers-certs");
        _folder.Update(await _cluster.GetSecretAsync("orders-brokers-certs"));
        return Certificate
            .ReadAll(await _cluster.ReadSecretTextAsync("orders-brokers-certs", "orders-brokers-0.crt"))[0]
            .Thumbprint;
    }

    /// <summary>
    /// Returns credentials for the client listener, with a certificate that the clients CA issued for the name.
    /// </summary>
    public async Task<KafkaCredentials> IssueClientCredentialsAsync(string name) =>
        new(
            await _cluster.ReadSecretTextAsync("orders-cluster-ca", "ca.crt"),
            await _cluster.IssueClientCertificateAsync(name)
        );

    public async ValueTask DisposeAsync()
    {
        if (_broker is not null)
            await _broker.DisposeAsync();
        _folder.Dispose();
        _jwksCas.Dispose();
        _replication.Dispose();
        _external.Dispose();
    }

    private async Task BuildAsync(
        KafkaDistribution distribution,
        Action<JsonNode>? customize,
        string? jwksCa,
        CompanyRoot? root
    )
    {
        var spec = JsonNode.Parse(
            $$"""
            {"version": "{{distribution.Version}}", "brokers": {"replicas": 1}, "internalTls": true,
             "listeners": [{"name": "external", "port": {{_external.Number}}, "type": "nodeport", "tls": true, "authentication": {"type": "mtls"} }],
             "authorization": {"type": "simple", "superUsers": ["admin"]} }
            """
        )!;
        customize?.Invoke(spec);
        await _cluster.CreateAsync(spec.ToJsonString());
        if (root is not null)
        {
            await _cluster.ProvideCaAsync("cluster", root);
            await _cluster.ProvideCaAsync("clients", root);
        }

        foreach (var listener in (await GetClusterAsync()).Spec.Listeners)
        {
            if (listener.Authentication?.Oauth?.CaSecretRef is not null)
                await File.WriteAllTextAsync(_jwksCas.File($"{listener.Name}.crt"), jwksCa);
        }

        await ReconcileCertificatesAsync();
        _folder.Update(await _cluster.GetSecretAsync("orders-brokers-certs"));
        _broker = await KafkaBroker.FormatNewAsync(default, distribution);
        await WriteSecuritySettingsAsync();
        await _broker.StartAsync(default);
    }

    private async Task RenewAsync(string secret)
    {
        await _cluster.Api.DeleteAsync(new ObjectKey(ResourceType.Secrets, "streaming", secret), null, default);
        await ReconcileCertificatesAsync();
    }

    private async Task ReconcileCertificatesAsync()
    {
        var observed = ObservedState.Unknown;
        foreach (var type in new[] { ResourceType.Services, ResourceType.Pods })
            observed = observed with
            {
                Objects = observed.Objects.Add(
                    type,
                    (await _cluster.Api.ListAsync(type, null, null, default)).Items.ToImmutableDictionary(item =>
                        item.Key
                    )
                ),
            };
        var events = new KubernetesEventRecorder(
            _cluster.Api,
            TimeProvider.System,
            new WorkerName("worker-0"),
            NullLogger<KubernetesEventRecorder>.Instance
        );
        var bus = new SimulatedBus(TimeProvider.System, new Random(1));
        var reconciler = new CertificateReconciler(
            _cluster.Api,
            bus,
            new WriteRecorder(bus, new WorkerName("worker-0"), TimeProvider.System, NullLogger<WriteRecorder>.Instance),
            events,
            new CertificateTimes(),
            TimeProvider.System,
            NullLogger<CertificateReconciler>.Instance
        );
        await reconciler.ReconcileAsync(await GetClusterAsync(), generation: null, observed, served: [], default);
    }

    /// <summary>
    /// Replaces the configuration of the test broker with the rendered one. The plaintext listener remains, because the
    /// test uses it to detect that the node has started.
    /// </summary>
    private async Task WriteSecuritySettingsAsync()
    {
        var cluster = await GetClusterAsync();
        var config = ClusterRenderer
            .Render(cluster, "11111111-2222-3333-4444-555555555555")
            .Single(item => item.Key.Name == "orders-brokers-config");
        var rendered = config.At("data", "server.properties")!.Value.GetString()!.Split('\n');
        var addresses = cluster
            .Spec.Listeners.Select(listener =>
                $"{listener.Name.ToUpperInvariant()}://{LoopbackPort.Host}:{listener.Port}"
            )
            .Prepend($"REPLICATION://{_replication.Address}");
        var protocols = rendered.Single(line =>
            line.StartsWith("listener.security.protocol.map=", StringComparison.Ordinal)
        );
        var script = config.At("data", "start.sh")!.Value.GetString()!;
        Broker.JavaOptions =
        [
            .. script.Split('\'').Where(part => part.StartsWith("-Dorg.apache.kafka.", StringComparison.Ordinal)),
        ];
        var lines = await File.ReadAllLinesAsync(_broker!.SettingsFile);
        await File.WriteAllLinesAsync(
            _broker.SettingsFile,
            [
                .. lines.Select(line =>
                    line.Split('=')[0] switch
                    {
                        "listeners" or "advertised.listeners" => $"{line},{string.Join(',', addresses)}",
                        "listener.security.protocol.map" => $"{protocols},PLAINTEXT:PLAINTEXT",
                        "inter.broker.listener.name" => "inter.broker.listener.name=REPLICATION",
                        _ => line,
                    }
                ),
                .. SelectSecuritySettings(rendered),
            ]
        );
    }

    private IEnumerable<string> SelectSecuritySettings(string[] rendered)
    {
        string[] securityPrefixes = ["listener.name.", "ssl.", "authorizer.", "super.users", "config.providers"];
        return rendered
            .Where(line => securityPrefixes.Any(prefix => line.StartsWith(prefix, StringComparison.Ordinal)))
            .Select(line =>
                line.Replace(
                        "/etc/kafka-certs/@POD@.pem",
                        _folder.File("orders-brokers-0.pem"),
                        StringComparison.Ordinal
                    )
                    .Replace("/etc/kafka-certs", _folder.File("."), StringComparison.Ordinal)
                    .Replace("/etc/kafka-jwks-ca", _jwksCas.File("."), StringComparison.Ordinal)
            );
    }

    private async Task<KafkaCluster> GetClusterAsync() =>
        ResourceJson.Read<KafkaCluster>(
            (await _cluster.Api.GetAsync(new ObjectKey(ResourceKinds.Clusters, "streaming", "orders"), default))!.Json
        );
}

using System.Diagnostics;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Tests.Support.Scenarios;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// The <c>bakery</c> cluster as its clients see it: its addresses, CA certificates and client credentials. The tests of
/// one class share it.
/// </summary>
public sealed class BakeryCluster(RealPlatform platform) : IAsyncLifetime
{
    private const string ManifestFile = "bakery.yaml";

    public const string Namespace = "shops";

    private const string Name = "bakery";

    /// <summary>The host name that pods use to reach the brokers.</summary>
    public const string InternalHost = $"{Name}-bootstrap.{Namespace}.svc";

    public const string User = "baker";

    public const string Password = "rye-and-wheat";

    public RealPlatform Platform => platform;

    internal NamespacePods Pods => new(platform.Kubernetes, platform.Cluster.Kubectl, Namespace);

    /// <summary>The user-provided certificate of the <c>public</c> listener.</summary>
    private UserProvidedCertificate PublicCertificate => new(platform, Namespace, $"{Name}-public");

    private ClientCertificates Certificates => new(platform.Kubernetes, Namespace, Name);

    /// <summary>
    /// Pushes the cluster and waits until clients can use it. The fixture assigns the load balancer addresses, as a
    /// cloud provider would.
    /// </summary>
    public async Task InitializeAsync()
    {
        if (platform.SkipReason is not null)
            return;
        await PublicCertificate.IssueAsync();
        await platform.PushAsync(ManifestFile, BakeryManifests.Cluster);
        using var stop = new CancellationTokenSource();
        var assigningAddresses = RunLoadBalancerAsync(stop.Token);
        var ready = platform.WaitForConditionAsync($"kafkacluster/{Name}", "True", TimeSpan.FromMinutes(4), Namespace);
        // The load balancer ends first only if it fails, and the cluster then never becomes ready.
        await Task.WhenAny(ready, assigningAddresses);
        await stop.CancelAsync();
        await assigningAddresses;
        await ready;
        using var admin = await CreateAdminClientAsync();
        await admin.AlterUserScramCredentialsAsync([
            new UserScramCredentialUpsertion
            {
                User = User,
                Password = Encoding.UTF8.GetBytes(Password),
                ScramCredentialInfo = new ScramCredentialInfo
                {
                    Mechanism = ScramMechanism.ScramSha512,
                    Iterations = 4096,
                },
            },
        ]);
    }

    public Task DisposeAsync() => platform.SkipReason is null ? platform.RemoveAsync(ManifestFile) : Task.CompletedTask;

    /// <summary>
    /// Requests a rotation of both CAs with kubectl. Then waits until every node presents a certificate from the new CA
    /// and the old CA is no longer trusted.
    /// </summary>
    /// <returns>The duration of the rotation.</returns>
    public async Task<TimeSpan> RotateCasAsync()
    {
        var started = Stopwatch.GetTimestamp();
        (
            await platform.Cluster.Kubectl.RunAsync(
                CancellationToken.None,
                "annotate",
                "kafkacluster",
                Name,
                "--namespace",
                Namespace,
                $"{RotationRequests.Annotation}=cluster,clients"
            )
        ).EnsureSuccess();
        await Eventually.TrueAsync(
            async () =>
                Certificate.ReadAll(await GetCaBundleAsync()) is [{ Subject: $"CN={Name} cluster CA v2" }]
                && (await Certificates.ReadClientsCaAsync()).Certificate.Subject == $"CN={Name} clients CA v2",
            "the old CAs to be removed",
            TimeSpan.FromMinutes(5)
        );
        return Stopwatch.GetElapsedTime(started);
    }

    /// <summary>Replaces the user-provided certificate and waits until every broker presents the new one.</summary>
    /// <returns>The duration of the renewal.</returns>
    public async Task<TimeSpan> RenewPublicCertificateAsync()
    {
        var (started, thumbprint) = (Stopwatch.GetTimestamp(), await PublicCertificate.IssueAsync());
        var host = (await GetBootstrapServersAsync("public")).Split(':')[0];
        for (var broker = 0; broker < 3; broker++)
        {
            var port = (
                await platform.Kubernetes.CoreV1.ReadNamespacedServiceAsync($"{Name}-public-{broker}", Namespace)
            )
                .Spec
                .Ports[0]
                .NodePort!
                .Value;
            await Eventually.TrueAsync(
                async () => await PublicCertificate.GetPresentedThumbprintAsync(host, port) == thumbprint,
                $"broker {broker} to present the new certificate",
                TimeSpan.FromMinutes(5)
            );
        }

        return Stopwatch.GetElapsedTime(started);
    }

    /// <summary>Creates a topic with replicas on all brokers, and waits until every broker knows it.</summary>
    public async Task CreateTopicAsync(string name)
    {
        using var admin = await CreateAdminClientAsync();
        await admin.CreateTopicsAsync([
            new TopicSpecification
            {
                Name = name,
                NumPartitions = 3,
                ReplicationFactor = 3,
            },
        ]);
        await new Kcat(await GetPlaintextConfigAsync("open"), name).WaitForTopicAsync();
    }

    /// <summary>Returns a client configuration for each node port and load balancer listener.</summary>
    public async Task<IReadOnlyList<(string Listener, ClientConfig Client)>> GetExternalClientConfigsAsync() =>
        [
            ("open", await GetPlaintextConfigAsync("open")),
            ("sealed", await GetTlsConfigAsync("sealed")),
            ("known", await GetMtlsConfigAsync("known", "baker")),
            ("scram", await GetScramConfigAsync("scram", User, Password)),
            ("balanced", await GetTlsConfigAsync("balanced")),
            ("public", await GetPublicListenerConfigAsync()),
        ];

    public async Task<JsonElement> GetStatusAsync() =>
        (await platform.FindAsync($"kafkacluster/{Name}", Namespace))!.Value.GetProperty("status");

    private async Task<IAdminClient> CreateAdminClientAsync() =>
        new AdminClientBuilder(new AdminClientConfig(await GetPlaintextConfigAsync("open"))).Build();

    /// <summary>Returns the client configuration for a listener.</summary>
    private async Task<ClientConfig> GetPlaintextConfigAsync(string listener) =>
        new()
        {
            BootstrapServers = await GetBootstrapServersAsync(listener),
            SecurityProtocol = SecurityProtocol.Plaintext,
        };

    /// <summary>Returns the client configuration for a TLS listener without authentication.</summary>
    public async Task<ClientConfig> GetTlsConfigAsync(string listener) =>
        new()
        {
            BootstrapServers = await GetBootstrapServersAsync(listener),
            SecurityProtocol = SecurityProtocol.Ssl,
            SslCaPem = await GetCaBundleAsync(),
        };

    /// <summary>
    /// Returns the configuration of a client that trusts only the CA of the user-provided certificate.
    /// </summary>
    public async Task<ClientConfig> GetPublicListenerConfigAsync()
    {
        var client = await GetTlsConfigAsync("public");
        client.SslCaPem = UserProvidedCertificate.CaBundle;
        return client;
    }

    /// <summary>Returns the configuration of a client with a certificate from the clients CA.</summary>
    public async Task<ClientConfig> GetMtlsConfigAsync(string listener, string principal) =>
        await Certificates.GetMtlsConfigAsync(await GetBootstrapServersAsync(listener), principal);

    /// <summary>Returns the configuration of a client that authenticates with a SCRAM user and password.</summary>
    public async Task<ClientConfig> GetScramConfigAsync(string listener, string user, string password)
    {
        var client = await GetTlsConfigAsync(listener);
        (client.SecurityProtocol, client.SaslMechanism, client.SaslUsername, client.SaslPassword) = (
            SecurityProtocol.SaslSsl,
            SaslMechanism.ScramSha512,
            user,
            password
        );
        return client;
    }

    /// <summary>Issues a certificate from the current clients CA.</summary>
    internal Task<IssuedCertificate> IssueClientCertificateAsync(string principal) =>
        Certificates.IssueAsync(principal);

    /// <summary>Returns the cluster CA certificates that clients must currently trust.</summary>
    public Task<string> GetCaBundleAsync() => Certificates.GetCaBundleAsync();

    private async Task<string> GetBootstrapServersAsync(string listener) =>
        (await GetStatusAsync())
            .GetProperty("listeners")
            .EnumerateArray()
            .Single(status => status.GetProperty("name").ValueEquals(listener))
            .GetProperty("bootstrapServers")
            .GetString()!;

    /// <summary>
    /// Writes an address to the status of every LoadBalancer Service that has none, as MetalLB would.
    /// </summary>
    private async Task RunLoadBalancerAsync(CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            foreach (
                var service in (
                    await platform.Kubernetes.CoreV1.ListNamespacedServiceAsync(
                        Namespace,
                        cancellationToken: CancellationToken.None
                    )
                ).Items.Where(service =>
                    service.Spec.Type == "LoadBalancer" && service.Status.LoadBalancer.Ingress is null or []
                )
            )
                await AssignAddressAsync(service);
            await Task.Delay(TimeSpan.FromMilliseconds(200), cancellationToken)
                .ContinueWith(_ => { }, CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default);
        }
    }

    /// <summary>
    /// Assigns the Service's cluster IP. On this machine, kube-proxy routes it to the pods just like the address of a
    /// load balancer.
    /// </summary>
    private async Task AssignAddressAsync(V1Service service)
    {
        var status = new
        {
            status = new { loadBalancer = new { ingress = new[] { new { ip = service.Spec.ClusterIP } } } },
        };
        await platform.Kubernetes.CoreV1.PatchNamespacedServiceStatusAsync(
            new V1Patch(JsonSerializer.Serialize(status), V1Patch.PatchType.MergePatch),
            service.Name(),
            Namespace
        );
    }
}

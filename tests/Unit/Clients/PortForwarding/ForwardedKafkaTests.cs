using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using Confluent.Kafka;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.Clients.PortForwarding;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Credentials;
using GitOpsKafka.Tests.Unit.Clients.Bus;
using GitOpsKafka.Worker.Clusters.Certificates;
using Microsoft.Extensions.Logging.Abstractions;
using ServerCa = GitOpsKafka.TestCluster.CertificateAuthority;

namespace GitOpsKafka.Tests.Unit.Clients.PortForwarding;

/// <summary>Connects librdkafka and the built-in protocol client through a forwarded port.</summary>
public sealed class ForwardedKafkaTests : IAsyncLifetime, IDisposable
{
    private const string Broker = "orders-0.orders.streaming.svc";

    private static readonly CancellationToken None = CancellationToken.None;

    private readonly PodServer _pod = new();
    private readonly ServerCa _ca = new("orders");
    private ForwardingApiServer _server = null!;
    private PortForwarder _forwarder = null!;

    public async Task InitializeAsync()
    {
        _server = await ForwardingApiServer.StartAsync();
        _server.AddPod("orders-0", _pod.Port);
        _forwarder = _server.CreateForwarder();
    }

    public async Task DisposeAsync()
    {
        _forwarder.Dispose();
        await _server.DisposeAsync();
    }

    public void Dispose()
    {
        _pod.Dispose();
        _ca.Dispose();
    }

    /// <summary>The mock broker advertises a loopback address, so the clients also resolve a name directly.</summary>
    [Fact]
    public async Task Producer_and_consumer_bootstrap_through_the_API_server()
    {
        using var bus = MockBus.Start();
        var options = bus.CreateOptions("changes", spoolDirectory: "");
        _server.AddPod("orders-0", LibrdkafkaResolver.ParseServers(bus.BootstrapServers).Single().Port);
        options.BootstrapServers = $"{Broker}:9092";
        options.Forwarder = _forwarder;
        options.RequestTimeout = TimeSpan.FromMinutes(1);
        using var timeout = new CancellationTokenSource(options.RequestTimeout);

        using var producer = new BusClientFactory(options, NullLogger.Instance).CreateProducer(false, _ => { });
        await producer.ProduceAsync("changes", new() { Key = "orders", Value = [1, 2, 3] }, timeout.Token);
        var records = await new AuditLogReader(options, NullLogger<AuditLogReader>.Instance)
            .ReadAsync(new AuditLogStart.Beginning(), follow: false, timeout.Token)
            .ToListAsync();

        Assert.Equal([1, 2, 3], Assert.Single(records).Bytes.ToArray());
        Assert.Contains("orders-0:9092", _server.Forwarded);
    }

    [Theory]
    [InlineData(Broker, true)]
    [InlineData("payments-0.payments.streaming.svc", false)]
    public async Task Librdkafka_verifies_the_certificate_against_the_name_of_the_broker(string name, bool isAccepted)
    {
        using var admin = LibrdkafkaResolver.BuildClient(
            _forwarder,
            Security().Configure(new AdminClientConfig()),
            config => new AdminClientBuilder(config).SetLogHandler((_, _) => { }).Build()
        );

        Assert.Equal(isAccepted, await ReceivesRequestAsync(name));
    }

    [Theory]
    [InlineData(Broker, true)]
    [InlineData("payments-0.payments.streaming.svc", false)]
    public async Task Protocol_client_verifies_the_certificate_against_the_name_of_the_broker(
        string name,
        bool isAccepted
    )
    {
        var receiving = ReceivesRequestAsync(name);

        var failure = await Record.ExceptionAsync(() =>
            Security().OpenAsync(new(0, Broker, 9091, null), _forwarder, None)
        );

        Assert.Equal(isAccepted, await receiving);
        Assert.Equal(
            isAccepted,
            failure is not ConnectionException { Failure: ConnectionFailure.CertificateUntrusted }
        );
    }

    [Fact]
    public async Task Probe_reads_the_certificate_of_a_pod()
    {
        using var certificate = _ca.IssueServerCertificate(Broker);
        var probe = new TlsProbe(TimeProvider.System, TimeSpan.FromMinutes(1), _forwarder);

        var thumbprint = probe.ThumbprintAsync(Broker, 9091, None);
        await using var tls = new SslStream(await _pod.AcceptAsync());
        await Record.ExceptionAsync(() => tls.AuthenticateAsServerAsync(certificate));

        Assert.Equal(certificate.GetCertHashString(HashAlgorithmName.SHA256), await thumbprint);
    }

    [Fact]
    public async Task Forbidden_port_forwarding_is_a_retriable_error_with_the_remedy()
    {
        _server.ForbidsForwarding = true;
        using var admin = new KafkaAdmin($"{Broker}:9091", TimeSpan.FromMinutes(1), forwarder: _forwarder);

        var failure = await Assert.ThrowsAsync<ServerApiException>(() => admin.DescribeClusterAsync(None));

        Assert.False(failure.IsRejection);
        Assert.EndsWith(
            "port forwarding is forbidden: User \"ada\" cannot get resource \"pods/portforward\"; in the namespace "
                + "streaming, you need the RBAC permissions to get and create pods/portforward, list pods and get "
                + "services",
            failure.Message,
            StringComparison.Ordinal
        );
    }

    private ClientSecurity Security() =>
        new KafkaEndpoint($"{Broker}:9091", Credentials()).CreateSecurity(TimeProvider.System);

    private KafkaCredentials Credentials()
    {
        var now = TimeProvider.System.GetUtcNow();
        var clientsCa = CertificateAuthority.Create("clients", TimeSpan.FromDays(100), now);
        var client = CertificateIssuer.ForClient(clientsCa, null, "operator", TimeSpan.FromDays(10), now);
        return new KafkaCredentials(_ca.CertificatePem, client);
    }

    /// <summary>Serves TLS with a certificate for the name, and returns whether the client then sends data.</summary>
    private async Task<bool> ReceivesRequestAsync(string name)
    {
        using var certificate = _ca.IssueServerCertificate(name);
        await using var tls = new SslStream(await _pod.AcceptAsync());
        try
        {
            await tls.AuthenticateAsServerAsync(certificate);
            return await tls.ReadAsync(new byte[1]) == 1;
        }
        catch (Exception failure) when (failure is AuthenticationException or IOException)
        {
            return false;
        }
    }
}

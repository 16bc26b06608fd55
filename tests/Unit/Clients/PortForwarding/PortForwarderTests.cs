using System.Net;
using System.Net.Sockets;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Connect;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kubernetes.Access;
using GitOpsKafka.Clients.Network;
using GitOpsKafka.Clients.PortForwarding;
using GitOpsKafka.Clients.Registries;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;
using GitOpsKafka.Tests.Unit.Clients.Kubernetes;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Clients.PortForwarding;

public sealed class PortForwarderTests : IAsyncLifetime, IDisposable
{
    private const string Orders = "orders.streaming.svc";

    private static readonly CancellationToken None = CancellationToken.None;

    private readonly PodServer _pod = new();
    private ForwardingApiServer _server = null!;
    private PortForwarder _forwarder = null!;

    public async Task InitializeAsync()
    {
        _server = await ForwardingApiServer.StartAsync();
        _server.AddService("orders", 9091);
        _server.AddPod("orders-0", _pod.Port);
        _forwarder = _server.CreateForwarder();
    }

    public async Task DisposeAsync()
    {
        _forwarder.Dispose();
        await _server.DisposeAsync();
    }

    public void Dispose() => _pod.Dispose();

    [Theory]
    [InlineData("orders.streaming.svc", "streaming/orders/")]
    [InlineData("Orders.streaming.svc.cluster.local.", "streaming/orders/")]
    [InlineData("orders-0.orders.streaming.svc.example.org", "streaming/orders/orders-0")]
    [InlineData("kafka.example.com", null)]
    [InlineData("streaming.svc", null)]
    [InlineData("orders.streaming.svcs", null)]
    [InlineData("a/b.streaming.svc", null)]
    [InlineData("10.0.0.1", null)]
    public void Only_names_of_cluster_DNS_are_parsed(string host, string? expected) =>
        Assert.Equal(
            expected,
            ServiceHost.Parse(host) is { } name ? $"{name.Namespace}/{name.Service}/{name.Pod}" : null
        );

    [Theory]
    [InlineData(PortForwardMode.Auto, false, true)]
    [InlineData(PortForwardMode.Auto, true, false)]
    [InlineData(PortForwardMode.Always, true, true)]
    [InlineData(PortForwardMode.Never, false, false)]
    public void Forwarding_is_off_in_a_pod_unless_it_is_forced(PortForwardMode mode, bool isInPod, bool expected)
    {
        var variables = new Dictionary<string, string>
        {
            ["KUBERNETES_SERVICE_HOST"] = "10.96.0.1",
            ["KUBERNETES_SERVICE_PORT"] = "443",
        };
        var environment = new ClientEnvironment(name => isInPod ? variables.GetValueOrDefault(name) : null, "");

        Assert.Equal(expected, PortForwarder.IsEnabled(mode, environment));
    }

    [Theory]
    [InlineData(PortForwardMode.Auto, "", true)]
    [InlineData(PortForwardMode.Auto, Orders, false)]
    [InlineData(PortForwardMode.Auto, PortForwarder.ApiServerHost, false)]
    [InlineData(PortForwardMode.Always, Orders, true)]
    public async Task Service_is_forwarded_if_DNS_does_not_know_it(PortForwardMode mode, string known, bool expected)
    {
        using var forwarder = _server.CreateForwarder(mode, known);

        Assert.Equal(expected, await forwarder.RouteAsync(Orders, None) is not null);
        Assert.Null(await forwarder.RouteAsync("kafka.example.com", None));
    }

    [Fact]
    public async Task Slow_DNS_delays_only_the_first_connection_and_its_late_response_counts()
    {
        var time = new FakeTimeProvider();
        var response = new TaskCompletionSource<bool>();
        var dns = new LocalDns(_ => response.Task, time);

        var first = dns.ResolvesAsync(Orders, None);
        time.Advance(LocalDns.MaxWait);

        Assert.False(await first);
        Assert.False(await dns.ResolvesAsync(Orders, None));
        response.SetResult(true);
        Assert.True(await dns.ResolvesAsync(Orders, None));
    }

    [Theory]
    [InlineData("orders", "streaming", true)]
    [InlineData("orders.streaming", "streaming", true)]
    [InlineData("orders.streaming", null, false)]
    [InlineData("payments", "streaming", false)]
    [InlineData("localhost", "streaming", false)]
    public async Task Short_name_is_resolved_as_in_the_search_namespace(string host, string? search, bool expected)
    {
        _forwarder.SearchNamespace = search;

        Assert.Equal(expected ? new ServiceHost("streaming", "orders") : null, await _forwarder.RouteAsync(host, None));
    }

    [Fact]
    public async Task Large_transfers_arrive_intact_in_both_directions_until_the_pod_closes()
    {
        var sent = new byte[1 << 20];
        new Random(1).NextBytes(sent);
        await using var client = (await _forwarder.TryConnectAsync(Orders, 9091, None))!;
        using var echoed = new MemoryStream();

        await Task.WhenAll(client.WriteAsync(sent).AsTask(), EchoAsync(), client.CopyToAsync(echoed));

        Assert.Equal(sent, echoed.ToArray());

        async Task EchoAsync()
        {
            await using var connection = await _pod.AcceptAsync();
            var received = new byte[sent.Length];
            await connection.ReadExactlyAsync(received);
            await connection.WriteAsync(received);
        }
    }

    [Fact]
    public async Task Service_uses_its_ready_pods_in_turn_at_the_target_port()
    {
        _server.AddService("orders", 9091, targetPort: "\"main\"");
        _server.AddPod("orders-1", _pod.Port, isReady: false);
        _server.AddPod("orders-2", _pod.Port);

        for (var count = 0; count < 3; count++)
            await _forwarder.CheckBootstrapServersAsync($"{Orders}:9091", None);

        Assert.Equal(["orders-0:7000", "orders-2:7000", "orders-0:7000"], _server.Forwarded);
    }

    [Theory]
    [InlineData("payments.streaming.svc:9091", "Service streaming/payments does not exist")]
    [InlineData("idle.streaming.svc:9091", "Service streaming/idle has no ready pod")]
    [InlineData("orders.streaming.svc:1", "Service streaming/orders has no port 1")]
    [InlineData("orders-7.orders.streaming.svc:9091", "port forwarding failed: pods \"orders-7\" not found")]
    public async Task Missing_target_is_named(string server, string expected)
    {
        _server.AddService("idle", 9091);

        var failure = await Assert.ThrowsAsync<PortForwardException>(() =>
            _forwarder.CheckBootstrapServersAsync(server, None)
        );

        Assert.Equal(expected, failure.Message);
    }

    [Fact]
    public async Task One_reachable_bootstrap_server_is_enough()
    {
        await _forwarder.CheckBootstrapServersAsync($"payments.streaming.svc:9091, SSL://{Orders}:9091", None);

        Assert.Equal(["orders-0:7000"], _server.Forwarded);
    }

    [Fact]
    public async Task Refused_connection_is_reported_with_the_error_of_the_kubelet()
    {
        _server.AddPod("orders-0", localPort: null);
        await using var client = (await _forwarder.TryConnectAsync($"orders-0.{Orders}", 9091, None))!;

        var failure = await Assert.ThrowsAsync<PortForwardException>(() => client.ReadAsync(new byte[1]).AsTask());

        Assert.Equal(
            "failed to forward port 9091 of pod streaming/orders-0: connect: connection refused",
            failure.Message
        );
    }

    [Fact]
    public async Task Relay_closes_a_connection_that_no_client_of_this_process_has_opened()
    {
        var address = _forwarder.Relays.Listen(new ServiceHost("streaming", "orders", "orders-0"), 9091);
        using var own = new TcpClient(AddressFamily.InterNetwork);
        _forwarder.Relays.Clients.Add(own.Client.Handle);
        await own.ConnectAsync(address);
        await using var connection = await _pod.AcceptAsync();
        using var other = new TcpClient(AddressFamily.InterNetwork);
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(30));

        await other.ConnectAsync(address);

        Assert.Equal(0, await other.GetStream().ReadAsync(new byte[1], timeout.Token));
        Assert.Single(_server.Forwarded);
    }

    [Fact]
    public async Task Metrics_of_a_pod_are_read_through_a_forwarded_port()
    {
        var pod = new ObjectKey(ResourceType.Pods, "streaming", "orders-0");
        var metrics = _server.Client.Diagnostics.GetMetricsAsync(pod, 8080, CancellationToken.None);

        await using var connection = await _pod.AcceptAsync();
        using var request = new StreamReader(connection);
        Assert.Equal("GET /metrics HTTP/1.1", await request.ReadLineAsync());
        await connection.WriteAsync("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nup 1"u8.ToArray());

        Assert.Equal("up 1", await metrics);
        _server.AddPod("orders-0", localPort: null);
        await Assert.ThrowsAsync<KubernetesApiException>(() =>
            _server.Client.Diagnostics.GetMetricsAsync(pod, 8080, CancellationToken.None)
        );
    }

    [Fact]
    public async Task Relay_listens_on_loopback_and_reaches_a_recreated_pod()
    {
        var address = _forwarder.Relays.Listen(new ServiceHost("streaming", "orders", "orders-0"), 9091);
        _server.DeletePod("orders-0");
        using var during = new TcpClient(AddressFamily.InterNetwork);
        _forwarder.Relays.Clients.Add(during.Client.Handle);
        await during.ConnectAsync(address);
        Assert.Equal(0, await during.GetStream().ReadAsync(new byte[1]));

        _server.AddPod("orders-0", _pod.Port);
        using var after = new TcpClient(AddressFamily.InterNetwork);
        _forwarder.Relays.Clients.Add(after.Client.Handle);
        await after.ConnectAsync(address);
        await using var connection = await _pod.AcceptAsync();
        await connection.WriteAsync(new byte[] { 42 });

        var received = new byte[1];
        await after.GetStream().ReadExactlyAsync(received);
        Assert.Equal(42, received[0]);
        Assert.Equal(IPAddress.Loopback, address.Address);
    }

    [Fact]
    public async Task Connect_workers_are_reached_through_their_Service()
    {
        await using var worker = await ApiServerFake.StartAsync((202, ""));
        _server.AddService("shop-connect-api", 8083);
        _server.AddPod("shop-connect-api-0", new Uri(worker.Address).Port);
        using var connects = new ConnectApis(Options.Create(new KafkaAdminOptions()), _forwarder);

        var shop = connects.For(ResourceKey.Of(KafkaConnect.KindName, "streaming", "shop"));
        await shop.SetStateAsync("orders", ConnectorState.Paused, None);

        Assert.Equal("/connectors/orders/pause", Assert.Single(worker.Requests).Path);
    }

    [Fact]
    public async Task Registry_is_reached_through_its_Service()
    {
        await using var registry = await ApiServerFake.StartAsync((200, "[]"));
        var shop = World.Registry();
        var address = KarapaceRenderer.AddressOf(shop.Value);
        var service = ServiceHost.Parse(address.Host)!.Service;
        _server.AddService(service, address.Port);
        _server.AddPod($"{service}-0", new Uri(registry.Address).Port);
        var kubernetes = new SimulatedKubernetes(new FakeTimeProvider(), new Random(1));
        await kubernetes.ApplyAsync(shop.Manifest, new ApplyOptions(MetadataKeys.FieldManager), None);
        var factory = new RegistryConnectionFactory(kubernetes, new KafkaAdminOptions(), _forwarder);

        using var client = await factory.ConnectAsync(shop.Key, None);

        Assert.Equal("[]", await client.GetStringAsync(new Uri("subjects", UriKind.Relative)));
    }
}

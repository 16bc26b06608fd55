using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Confluent.Kafka;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Core.EventClusters;
using GitOpsKafka.Tests.Support.Events;
using GitOpsKafka.Tests.Unit.Clients.Bus;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.EventClusters;

public sealed class BusConnectionTests(MockBusFixture bus) : IClassFixture<MockBusFixture>, IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);
    private static readonly CancellationToken None = CancellationToken.None;

    private readonly BusConnection _connection = new(SampleEventCluster.Default);
    private readonly TemporaryFolder _spool = new();

    public void Dispose() => _spool.Dispose();

    [Fact]
    public async Task Events_wait_in_the_spool_until_the_event_cluster_exists()
    {
        var options = bus.NewTopicOptions(_spool.Path);
        using var publisher = await StartPublisherAsync(options);
        await publisher.PublishAsync(MockBusFixture.Batch("early", 3, 3), None);
        Assert.Empty(await MockBusFixture.ReadAllAsync(options));

        _connection.Update(Target(options, "first"));
        await publisher.FlushAsync(None).WaitAsync(Timeout);

        var report = AuditLogVerifier.Verify(await MockBusFixture.ReadAllAsync(options), [publisher.Head]);
        Assert.Empty(report.Findings);
        Assert.Equal(3, Assert.Single(report.Chains).Count);
        await publisher.StopAsync(None);
    }

    [Fact]
    public async Task Recreated_topic_is_reported_once_in_the_audit_log()
    {
        var options = bus.NewTopicOptions(_spool.Path);
        _connection.Update(Target(options, "first"));
        using (var earlier = await StartPublisherAsync(options))
        {
            await PublishAndFlushAsync(earlier, "before");
            await earlier.StopAsync(None);
        }

        var recreated = bus.NewTopicOptions(_spool.Path);
        _connection.Update(Target(recreated, "second"));
        using var publisher = await StartPublisherAsync(recreated);
        await PublishAndFlushAsync(publisher, "after");
        _connection.Update(Target(recreated, "second"));
        await PublishAndFlushAsync(publisher, "reconnected");

        var report = AuditLogVerifier.Verify(await MockBusFixture.ReadAllAsync(recreated));
        Assert.False(report.IsIntact);
        Assert.Single(report.Findings.OfType<AuditLogFinding.Recreated>());
        Assert.Equal(1, Assert.Single(report.Findings.OfType<AuditLogFinding.Missing>()).To);
        await publisher.StopAsync(None);
    }

    /// <summary>The mock keeps the offsets, like a broker that received their commit after the recreation.</summary>
    [Fact]
    public async Task Pump_reads_a_recreated_topic_from_its_beginning_whatever_was_committed()
    {
        var options = bus.NewTopicOptions(_spool.Path);
        using var publisher = await bus.PublishAsync(options, count: 1, keys: 1);
        var assignment = new WorkerAssignment();
        var deliveries = Channel.CreateUnbounded<ChangeDelivery>();
        using var pump = bus.CreatePump(
            options,
            (delivery, token) => deliveries.Writer.WriteAsync(delivery, token).AsTask(),
            assignment,
            connection: _connection
        );
        _connection.Update(Target(options, "first"));
        await pump.StartAsync(None);
        using var timeout = new CancellationTokenSource(Timeout);
        var first = await deliveries.Reader.ReadAsync(timeout.Token);
        // This consumer commits and ends before anything shows that the topic is new.
        await Eventually.TrueAsync(() => Task.FromResult(assignment.IsInGroup), "the assignment");
        _connection.Update(Target(options, "first"));
        await Eventually.TrueAsync(() => Task.FromResult(!assignment.IsInGroup), "the consumer to close");
        // The first consumer of the new topic ends before it joins the group.
        using var silentBroker = new TcpListener(IPAddress.Loopback, 0);
        silentBroker.Start();
        var silent = new Dictionary<string, string> { ["bootstrap.servers"] = $"{silentBroker.LocalEndpoint}" };
        _connection.Update(new BusTarget(new BusEndpoint(options.BootstrapServers, silent), "second"));
        using var attempt = await silentBroker.AcceptSocketAsync(timeout.Token);

        _connection.Update(Target(options, "second"));

        Assert.Equal(first.Envelope.Id, (await deliveries.Reader.ReadAsync(timeout.Token)).Envelope.Id);
        await pump.StopAsync(None);
    }

    [Fact]
    public async Task Full_spool_accepts_only_events_about_the_event_cluster()
    {
        var options = bus.NewTopicOptions(_spool.Path);
        options.MaxSpoolBytes = 1;
        using var publisher = await StartPublisherAsync(options);
        PlatformEvent repair = SampleEvents.Requested("repair", SampleEventCluster.Cluster.Key);

        await Assert.ThrowsAsync<SpoolException>(() =>
            publisher.PublishAsync([repair, .. MockBusFixture.Batch("other", 1, 1)], None)
        );
        await publisher.PublishAsync([repair], None);

        Assert.Equal(1, publisher.PendingCount);
        await publisher.StopAsync(None);
    }

    [Fact]
    public async Task Client_is_stopped_when_the_target_changes()
    {
        var options = bus.NewTopicOptions();
        _connection.Update(Target(options, "first"));
        var running = _connection.RunAsync((_, token) => Task.Delay(System.Threading.Timeout.Infinite, token), None);
        Assert.False(running.IsCompleted);

        _connection.Update(Target(options, "second"));

        await running.WaitAsync(Timeout);
    }

    [Fact]
    public async Task Target_follows_the_Secret_and_is_kept_during_an_outage()
    {
        var kubernetes = new SimulatedKubernetes(TimeProvider.System, new Random(1));
        var probe = new ProbeStub();
        using var loop = new BusConnectionLoop(
            _connection,
            kubernetes,
            probe,
            TimeProvider.System,
            NullLogger<BusConnectionLoop>.Instance
        );
        Assert.Contains("no client certificate", await loop.RefreshAsync(None), StringComparison.Ordinal);

        await WriteSecretAsync(kubernetes, "first CA");
        Assert.NotNull(await loop.RefreshAsync(None));
        Assert.Null(_connection.Current);

        probe.TopicId = "id";
        Assert.Null(await loop.RefreshAsync(None));
        var first = _connection.Current;
        await loop.RefreshAsync(None);
        Assert.Same(first, _connection.Current);

        probe.TopicId = null;
        await WriteSecretAsync(kubernetes, "second CA");
        Assert.NotNull(await loop.RefreshAsync(None));
        Assert.Equal("second CA", _connection.Current!.Endpoint.Kafka["ssl.ca.pem"]);
        Assert.Equal("id", _connection.Current.TopicId);
    }

    private static BusTarget Target(BusOptions options, string topicId) =>
        new(new BusEndpoint(options.BootstrapServers, new Dictionary<string, string>()), topicId);

    private static async Task PublishAndFlushAsync(KafkaEventPublisher publisher, string batch)
    {
        await publisher.PublishAsync(MockBusFixture.Batch(batch, 1, 1), None);
        await publisher.FlushAsync(None).WaitAsync(Timeout);
        // A report of a recreated topic can follow the event in the spool.
        await publisher.FlushAsync(None).WaitAsync(Timeout);
    }

    private static Task<KubeObject> WriteSecretAsync(SimulatedKubernetes kubernetes, string trust)
    {
        var json = new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = "Secret",
            ["metadata"] = new JsonObject { ["name"] = EventCluster.Name, ["namespace"] = "gitopskafka" },
            ["data"] = new JsonObject
            {
                ["ca.crt"] = Convert.ToBase64String(Encoding.UTF8.GetBytes(trust)),
                ["user.crt"] = Convert.ToBase64String("certificate"u8),
                ["user.key"] = Convert.ToBase64String("key"u8),
            },
        };
        return kubernetes.ApplyAsync(KubeObject.Of(ResourceType.Secrets, json), new ApplyOptions("test"), None);
    }

    private async Task<KafkaEventPublisher> StartPublisherAsync(BusOptions options)
    {
        var publisher = new KafkaEventPublisher(
            options,
            new PublisherName("worker", "/worker"),
            TimeProvider.System,
            bus.CreateMetrics(),
            NullLoggerFactory.Instance,
            _connection
        );
        await publisher.StartAsync(None);
        return publisher;
    }

    private sealed class ProbeStub : IEventTopicProbe
    {
        public string? TopicId { get; set; }

        public Task<string> ReadTopicIdAsync(BusEndpoint endpoint, CancellationToken cancellationToken) =>
            Task.FromResult(TopicId ?? throw new KafkaException(ErrorCode.Local_AllBrokersDown));
    }
}

using System.Diagnostics.Metrics;
using System.Net;
using System.Net.Sockets;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Worker.Consuming;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Integration;

/// <summary>
/// Tests the worker from the dispatch of events to the batched admin calls, with a real broker, a server that never
/// responds and a simulated Kubernetes.
/// </summary>
public sealed class IsolationTests
{
    private const int HealthyCount = 40;

    /// <summary>The first call is sent alone, so the invalid topic is a later one.</summary>
    private const int Invalid = 20;

    /// <summary>More changes than one lane starts.</summary>
    private static readonly int DeadCount = new PumpOptions().MaxBuffered + 200;

    /// <summary>Longer than the test waits, so that a change that waits behind the dead cluster fails it.</summary>
    private static readonly TimeSpan AdminTimeout = TimeSpan.FromMinutes(5);

    private readonly SimulatedKubernetes _api = new(TimeProvider.System, new Random(1));
    private readonly EventRecorder _recorder = new();
    private ChainHead _head = ChainHead.Start("reconciler-1");
    private long _offset;

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Dead_cluster_and_invalid_topic_delay_no_other_change()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        await using var broker = await KafkaBroker.StartNewAsync(default);
        using var healthy = new KafkaAdmin(broker.BootstrapServers, AdminTimeout);
        using var unresponsive = new TcpListener(IPAddress.Loopback, 0);
        unresponsive.Start();
        using var dead = new KafkaAdmin($"{unresponsive.LocalEndpoint}", AdminTimeout);
        await CreateClusterAsync("orders");
        await CreateClusterAsync("dead");
        await using var worker = TestWorkerServices
            .Create(_api, new Admins(healthy, dead), TimeProvider.System)
            .AddSingleton<IEventPublisher>(_recorder)
            .AddSingleton<ChangeConsumer>()
            .AddMetrics()
            .BuildServiceProvider();
        var dispatcher = CreateDispatcher(worker);
        try
        {
            for (var index = 0; index < DeadCount; index++)
                RequestTopic(dispatcher, "dead", index, retention: "1000");
            await Eventually.TrueAsync(
                () =>
                    Task.FromResult(_recorder.Of<PlatformEvent.ChangeStarted>().Count >= new PumpOptions().Concurrency),
                "the changes of the dead cluster to occupy all of its slots"
            );

            for (var index = 0; index < HealthyCount; index++)
                RequestTopic(dispatcher, "orders", index, retention: index == Invalid ? "long" : "1000");

            await Eventually.TrueAsync(
                () => Task.FromResult(dispatcher.OpenCount <= DeadCount),
                "the changes of the healthy cluster to end"
            );
            await AssertOnlyValidTopicsWereAppliedAsync(healthy);
            Assert.Equal(DeadCount, dispatcher.OpenCount);
        }
        finally
        {
            dispatcher.Revoke([0]);
        }
    }

    private async Task AssertOnlyValidTopicsWereAppliedAsync(KafkaAdmin admin)
    {
        var valid = Enumerable
            .Range(0, HealthyCount)
            .Where(index => index != Invalid)
            .Select(index => $"orders-{index}")
            .ToHashSet();
        var applied = _recorder.Of<PlatformEvent.ChangeApplied>().Select(outcome => outcome.Resource.Name);
        Assert.Equal(valid.Order(StringComparer.Ordinal), applied.Order(StringComparer.Ordinal));
        var failed = Assert.Single(_recorder.Of<PlatformEvent.ChangeFailed>());
        Assert.Equal(
            ($"orders-{Invalid}", "RefusedByKafka", false),
            (failed.Resource.Name, failed.Reason, failed.IsRetried)
        );
        Assert.All(_recorder.Of<PlatformEvent.ChangeStarted>(), started => Assert.Equal(1, started.Attempt));
        await Eventually.TrueAsync(
            async () => valid.SetEquals((await admin.DescribeTopicsAsync(null, default)).Keys),
            "the broker to report exactly the valid topics"
        );
    }

    private static PumpDispatcher CreateDispatcher(IServiceProvider worker)
    {
        var dispatcher = new PumpDispatcher(
            new PumpOptions { RevokeTimeout = TimeSpan.Zero },
            worker.GetRequiredService<ChangeConsumer>().ConsumeAsync,
            TimeProvider.System,
            new BusMetrics(worker.GetRequiredService<IMeterFactory>()),
            NullLogger.Instance
        );
        dispatcher.Assign([0]);
        return dispatcher;
    }

    private async Task CreateClusterAsync(string name)
    {
        var cluster = Commits.Desired(KafkaCluster.KindName, name, """{"version": "4.2.1"}""");
        await _api.ApplyAsync(cluster.Manifest, new ApplyOptions(MetadataKeys.FieldManager), default);
    }

    /// <summary>Appends the request for a new topic to the only partition.</summary>
    private void RequestTopic(PumpDispatcher dispatcher, string cluster, int index, string retention)
    {
        var topic = Commits.Desired(
            KafkaTopic.KindName,
            $"{cluster}-{index}",
            $$"""
            {"clusterRef": {"name": "{{cluster}}"}, "partitions": 1, "replicationFactor": 1,
             "config": {"retention.ms": "{{retention}}"} }
            """
        );
        var link = EventChain.Seal(Commits.RequestOf(topic), DateTimeOffset.UnixEpoch, "/reconciler", _head, null);
        _head = link.Head;
        dispatcher.Accept(new AuditLogRecord(0, _offset++, topic.Key.ToString(), link.Bytes, link.Envelope.Time));
    }

    private sealed class Admins(IKafkaAdmin healthy, IKafkaAdmin dead) : IKafkaAdminProvider
    {
        public IKafkaAdmin For(ResourceKey cluster) => cluster.Name == "dead" ? dead : healthy;
    }

    private sealed class EventRecorder : IEventPublisher
    {
        private readonly ConcurrentQueue<PlatformEvent> _events = new();

        public List<TEvent> Of<TEvent>() => [.. _events.OfType<TEvent>()];

        public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken)
        {
            foreach (var published in events)
                _events.Enqueue(published);
            return Task.CompletedTask;
        }
    }
}

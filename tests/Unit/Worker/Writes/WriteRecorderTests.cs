using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Worker;
using GitOpsKafka.Worker.Deletions;
using GitOpsKafka.Worker.Writes;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker.Writes;

public sealed class WriteRecorderTests
{
    private static readonly ServerWrite Removal = new(World.OrdersCluster, "remove-password", "remove password shop");

    private readonly MemoryEventPublisher _publisher = new();
    private readonly FakeTimeProvider _time = new();
    private readonly WriteRecorder _recorder;

    public WriteRecorderTests() =>
        _recorder = new WriteRecorder(
            _publisher,
            new WorkerName("worker-0"),
            _time,
            NullLogger<WriteRecorder>.Instance
        );

    [Fact]
    public async Task Worker_reaches_the_real_servers_only_through_the_gate_and_the_recorder()
    {
        await using var services = new ServiceCollection()
            .AddLogging()
            .AddSingleton<TimeProvider>(_time)
            .AddSingleton<IKubernetesApi>(new SimulatedKubernetes(_time, new Random(1)))
            .AddSingleton<IEventPublisher>(_publisher)
            .AddSingleton(new WorkerName("worker-0"))
            .AddKafkaAdmins()
            .AddChangeHandling()
            .AddSingleton(provider => new WatchCaches(
                provider.GetRequiredService<IKubernetesApi>(),
                null,
                _time,
                new Random(1),
                NullLoggerFactory.Instance
            ))
            .BuildServiceProvider();

        Assert.IsType<GatedKafka>(services.GetRequiredService<IKafkaAdminProvider>());
        Assert.IsType<GatedConnects>(services.GetRequiredService<IConnectApiProvider>());
        Assert.IsType<GatedKubernetes>(services.GetRequiredService<IKubernetesApi>());
        // Each decorator registers the client that it wraps under a key.
        Assert.Single(services.GetKeyedServices<IKafkaAdminProvider>(KeyedService.AnyKey).OfType<RecordedKafka>());
        Assert.Single(services.GetKeyedServices<IConnectApiProvider>(KeyedService.AnyKey).OfType<RecordedConnects>());
    }

    [Fact]
    public async Task Write_is_sent_only_after_its_first_event()
    {
        await _recorder.RecordAsync(Removal, () => Task.FromResult(_publisher.Lines.Count == 1), default);

        Assert.Equal(
            ["write.started remove password shop, by worker-0", "write.finished remove password shop: applied"],
            _publisher.Lines
        );
    }

    [Fact]
    public async Task Repeated_rejection_is_recorded_once_an_hour_without_the_message_of_the_server()
    {
        for (var minute = 0; minute < 90; minute++)
        {
            await Assert.ThrowsAsync<ServerApiException>(() =>
                _recorder.RecordAsync<bool>(
                    Removal,
                    () => throw new ServerApiException(isRejection: true, "hunter2"),
                    default
                )
            );
            _time.Advance(TimeSpan.FromMinutes(1));
        }

        Assert.Equal(4, _publisher.Lines.Count);
        Assert.Equal("write.finished remove password shop: the server rejected it", _publisher.Lines[^1]);
    }

    [Fact]
    public async Task Repeated_reload_is_recorded_once()
    {
        var reload = new ServerWrite(World.OrdersCluster, "reload", "reload 0");

        for (var attempt = 0; attempt < 3; attempt++)
            await _recorder.RecordAsync(reload, () => Task.FromResult(true), default);

        Assert.Equal(2, _publisher.Lines.Count);
    }

    [Fact]
    public async Task Full_spool_delays_a_removal_but_not_the_repair_of_a_quorum()
    {
        var sent = new List<string>();
        _publisher.IsFull = true;

        var failure = await Assert.ThrowsAsync<ServerApiException>(() => SendAsync(Removal));
        await SendAsync(new ServerWrite(World.OrdersCluster, "add-voter", "add voter 1001"));

        Assert.False(failure.IsRejection);
        Assert.Equal(["add-voter"], sent);

        Task<bool> SendAsync(ServerWrite write) =>
            _recorder.RecordAsync(
                write,
                () =>
                {
                    sent.Add(write.Operation);
                    return Task.FromResult(true);
                },
                default
            );
    }
}

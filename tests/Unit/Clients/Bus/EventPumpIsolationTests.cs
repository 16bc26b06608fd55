using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Tests.Support.Events;
using GitOpsKafka.Worker.Deletions;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

public sealed class EventPumpIsolationTests(MockBusFixture bus) : IClassFixture<MockBusFixture>, IDisposable
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(60);

    private readonly TemporaryFolder _spool = new();
    private readonly TaskCompletionSource _recovered = Signal();
    private readonly TaskCompletionSource _healthyHandled = Signal();
    private readonly TaskCompletionSource _allHandled = Signal();
    private readonly ConcurrentQueue<(string Topic, long Sequence)> _handled = new();
    private readonly WorkerAssignment _assignment = new();
    private int _startedCount;

    [Fact]
    public async Task Thousands_of_changes_for_a_dead_cluster_do_not_delay_another_cluster()
    {
        const int Count = 3000;
        var options = bus.NewTopicOptions(_spool.Path);
        using var publisher = await PublishAsync(options, Count, topics: 2000);
        using var pump = bus.CreatePump(options, Handler(Count), _assignment);

        await pump.StartAsync(CancellationToken.None);
        await _healthyHandled.Task.WaitAsync(WaitTimeout);

        Assert.False(_assignment.IsBacklogged);
        Assert.InRange(Volatile.Read(ref _startedCount), 1, new PumpOptions().Concurrency);
        _recovered.SetResult();
        await _allHandled.Task.WaitAsync(WaitTimeout);
        await pump.StopAsync(CancellationToken.None);
        Assert.Equal(Count, _handled.Distinct().Count());
        Assert.All(_handled.GroupBy(entry => entry.Topic, entry => entry.Sequence), sequences =>
            Assert.Equal(sequences.Order(), sequences)
        );
    }

    [Fact]
    [Trait("Category", "Soak")]
    public async Task Pump_stops_reading_at_its_memory_limit_and_continues_after_the_recovery()
    {
        const int Count = 200;
        var options = bus.NewTopicOptions(_spool.Path);
        using var publisher = await PublishAsync(options, Count, topics: Count);
        using var pump = bus.CreatePump(options, Handler(Count), _assignment, maxBufferedBytes: 16 << 10);

        await pump.StartAsync(CancellationToken.None);
        Assert.True(SpinWait.SpinUntil(() => _assignment.IsBacklogged, WaitTimeout));

        // Each event counts as more than 1 KiB.
        Assert.InRange(Volatile.Read(ref _startedCount), 0, 16);
        _recovered.SetResult();
        await Task.WhenAll(_allHandled.Task, _healthyHandled.Task).WaitAsync(WaitTimeout);
        await pump.StopAsync(CancellationToken.None);
        Assert.Equal(Count, _handled.Distinct().Count());
    }

    [Fact]
    [Trait("Category", "Soak")]
    public async Task Pump_reads_past_its_memory_limit_while_a_change_waits_for_a_confirmation()
    {
        const int Count = 100;
        var options = bus.NewTopicOptions(_spool.Path);
        using var publisher = await PublishAsync(options, Count, topics: Count);
        using var pump = bus.CreatePump(options, Handler(Count), _assignment, maxBufferedBytes: 96 << 10);
        var inbox = new ConfirmationInbox(_assignment);

        await pump.StartAsync(CancellationToken.None);
        Assert.True(SpinWait.SpinUntil(() => _assignment.IsBacklogged, WaitTimeout));
        Assert.False(_healthyHandled.Task.IsCompleted);

        // The last event stands for the confirmation.
        inbox.Await("event-1");
        await _healthyHandled.Task.WaitAsync(WaitTimeout);
        inbox.Forget("event-1");
        Assert.True(SpinWait.SpinUntil(() => _assignment.IsBacklogged, WaitTimeout));

        _recovered.SetResult();
        await _allHandled.Task.WaitAsync(WaitTimeout);
        await pump.StopAsync(CancellationToken.None);
        Assert.Equal(Count, _handled.Distinct().Count());
    }

    public void Dispose() => _spool.Dispose();

    private static TaskCompletionSource Signal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private static PlatformEvent InCluster(string topic, string cluster) =>
        SampleEvents.Requested(topic, SampleEvents.Topic(topic)) with
        {
            Manifest = SampleEvents.Json($$"""{"spec": {"clusterRef": {"name": "{{cluster}}"} } }"""),
        };

    /// <summary>Publishes changes for the cluster <c>dead</c>, and then one for another cluster.</summary>
    private async Task<KafkaEventPublisher> PublishAsync(BusOptions options, int count, int topics)
    {
        // One partition makes sure that the pump must read past every change of the dead cluster.
        var names = Enumerable
            .Range(0, int.MaxValue)
            .Select(number => $"orders-{number}")
            .Where(name => PartitionOf(name) == PartitionOf("healthy"))
            .Take(topics)
            .ToList();
        var publisher = bus.CreatePublisher(options);
        await publisher.StartAsync(CancellationToken.None);
        await publisher.PublishAsync(
            [
                .. Enumerable.Range(0, count).Select(number => InCluster(names[number % topics], "dead")),
                InCluster("healthy", "prod"),
            ],
            CancellationToken.None
        );
        await publisher.FlushAsync(CancellationToken.None).WaitAsync(WaitTimeout);
        return publisher;

        static int PartitionOf(string topic) => KeyPartitioner.PartitionFor(SampleEvents.Topic(topic).ToString(), 4);
    }

    private Func<ChangeDelivery, CancellationToken, Task> Handler(int count) =>
        async (delivery, cancellationToken) =>
        {
            var envelope = delivery.Envelope;
            if (envelope.Subject.Name == "healthy")
            {
                _healthyHandled.TrySetResult();
                return;
            }

            Interlocked.Increment(ref _startedCount);
            await _recovered.Task.WaitAsync(cancellationToken);
            _handled.Enqueue((envelope.Subject.Name, envelope.Sequence));
            if (_handled.Count >= count)
                _allHandled.TrySetResult();
        };
}

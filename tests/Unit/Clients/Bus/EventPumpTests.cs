using System.Diagnostics.Metrics;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Tests.Unit.Core.Events;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

public sealed class EventPumpTests(MockBusFixture bus) : IClassFixture<MockBusFixture>, IDisposable
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(20);

    private readonly TemporaryFolder _spool = new();

    [Fact]
    public async Task Events_of_one_key_are_ordered_and_different_keys_run_concurrently()
    {
        var options = bus.NewTopicOptions(_spool.Path);
        using var publisher = await bus.PublishAsync(options, count: 60, keys: 6);
        await MockBusFixture.ProduceAsync(options, ("KafkaTopic/streaming/orders-0", "no event"u8.ToArray()));
        var seen = new ConcurrentQueue<(string Key, long Sequence)>();
        var startedKeys = new CountdownEvent(6);
        var allStarted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);

        using var pump = bus.CreatePump(options, async (delivery, cancellationToken) =>
        {
            if (!startedKeys.IsSet && startedKeys.Signal())
                allStarted.SetResult();
            // There are six keys on four partitions, so all six can be here concurrently only if keys in the same
            // partition do not block each other.
            await allStarted.Task.WaitAsync(cancellationToken);
            seen.Enqueue((delivery.Envelope.Subject.Name, delivery.Envelope.Sequence));
            if (seen.Count == 60)
                done.TrySetResult();
        });
        await pump.StartAsync(CancellationToken.None);
        await done.Task.WaitAsync(WaitTimeout);
        await pump.StopAsync(CancellationToken.None);

        foreach (var key in seen.GroupBy(entry => entry.Key))
            Assert.Equal(key.Select(entry => entry.Sequence).Order(), key.Select(entry => entry.Sequence));
    }

    [Fact]
    public async Task Restarted_pump_redelivers_the_unfinished_events()
    {
        var options = bus.NewTopicOptions(_spool.Path);
        using var publisher = await bus.PublishAsync(options, count: 20, keys: 20);
        var (firstRun, secondRun) = (new ConcurrentQueue<string>(), new ConcurrentQueue<string>());
        var remaining = new CountdownEvent(19);
        var othersDone = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);

        using (var pump = bus.CreatePump(options, async (delivery, cancellationToken) =>
            {
                if (delivery.Envelope.Subject.Name == "orders-3")
                    await Task.Delay(Timeout.InfiniteTimeSpan, cancellationToken);
                firstRun.Enqueue(delivery.Envelope.Id);
                if (remaining.Signal())
                    othersDone.SetResult();
            }))
        {
            await pump.StartAsync(CancellationToken.None);
            await othersDone.Task.WaitAsync(WaitTimeout);
            await pump.StopAsync(CancellationToken.None);
        }

        // The other partitions were committed to their ends, and this partition up to the unfinished event.
        var records = await MockBusFixture.ReadAllAsync(options);
        var stuckRecord = records.Single(record => record.Key.EndsWith("/orders-3", StringComparison.Ordinal));
        var uncommitted = records
            .Where(record => record.Partition == stuckRecord.Partition && record.Offset >= stuckRecord.Offset)
            .Select(record => SampleAuditLog.Envelope(record).Id)
            .ToHashSet();
        var allRedelivered = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using (var pump = bus.CreatePump(options, (delivery, _) =>
            {
                secondRun.Enqueue(delivery.Envelope.Id);
                if (uncommitted.IsSubsetOf(secondRun))
                    allRedelivered.TrySetResult();
                return Task.CompletedTask;
            }))
        {
            await pump.StartAsync(CancellationToken.None);
            await allRedelivered.Task.WaitAsync(WaitTimeout);
            await pump.StopAsync(CancellationToken.None);
        }

        Assert.Equal(19, firstRun.Distinct().Count());
    }

    [Fact]
    public async Task Stuck_events_are_counted_by_the_open_events_metric()
    {
        var options = bus.NewTopicOptions(_spool.Path);
        using var publisher = await bus.PublishAsync(options, count: 2, keys: 2);
        await using var services = new ServiceCollection().AddMetrics().BuildServiceProvider();
        var meters = services.GetRequiredService<IMeterFactory>();
        var (remaining, stuck) = (
            new CountdownEvent(2),
            new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)
        );
        using var pump = new EventPump(
            options,
            new PumpOptions { GroupId = options.Topic, RevokeTimeout = TimeSpan.Zero },
            HangAsync,
            TimeProvider.System,
            new BusMetrics(meters),
            NullLogger<EventPump>.Instance
        );
        await pump.StartAsync(CancellationToken.None);
        await stuck.Task.WaitAsync(WaitTimeout);

        Assert.Equal(2, ReadOpenEventsGauge(meters));
        await pump.StopAsync(CancellationToken.None);

        Task HangAsync(ChangeDelivery _, CancellationToken cancellationToken)
        {
            if (remaining.Signal())
                stuck.SetResult();
            return Task.Delay(Timeout.InfiniteTimeSpan, cancellationToken);
        }
    }

    public void Dispose() => _spool.Dispose();

    private static int ReadOpenEventsGauge(IMeterFactory meters) =>
        (int)(MetricRecorder.ReadGauge(meters, "gitopskafka.bus.open").LastOrDefault()?.Value ?? 0);
}

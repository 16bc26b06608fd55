using System.Threading.Channels;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Tests.Support.Events;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

public sealed class EventPumpHandoverTests(MockBusFixture bus) : IClassFixture<MockBusFixture>, IDisposable
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(20);

    private readonly TemporaryFolder _spool = new();

    [Fact]
    public async Task Two_pumps_share_the_work_and_lose_nothing_when_one_leaves()
    {
        var options = bus.NewTopicOptions(_spool.Path);
        using var publisher = await bus.PublishAsync(options, count: 40, keys: 20);
        var seen = new ConcurrentDictionary<string, int>();
        var allDelivered = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Task HandleAsync(ChangeDelivery delivery, CancellationToken cancellationToken)
        {
            seen.AddOrUpdate(delivery.Envelope.Id, 1, (_, times) => times + 1);
            if (seen.Count == 80)
                allDelivered.TrySetResult();
            return Task.CompletedTask;
        }

        using var firstPump = bus.CreatePump(options, HandleAsync);
        using var secondPump = bus.CreatePump(options, HandleAsync);
        await firstPump.StartAsync(CancellationToken.None);
        await secondPump.StartAsync(CancellationToken.None);
        await publisher.PublishAsync(MockBusFixture.Batch("more", 40, 20), CancellationToken.None);
        await firstPump.StopAsync(CancellationToken.None);

        await allDelivered.Task.WaitAsync(WaitTimeout);
        await secondPump.StopAsync(CancellationToken.None);
    }

    [Fact]
    public async Task Each_resource_is_assigned_to_the_pump_that_receives_its_events()
    {
        var options = bus.NewTopicOptions(_spool.Path);
        using var publisher = await bus.PublishAsync(options, count: 1, keys: 1);
        var keys = Enumerable.Range(0, 20).Select(i => SampleEvents.Topic($"orders-{i}")).ToList();
        var (firstAssignment, secondAssignment) = (new WorkerAssignment(), new WorkerAssignment());
        var rebalanced = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        void CheckAssignments()
        {
            if (
                keys.Exists(firstAssignment.Owns)
                && keys.Exists(secondAssignment.Owns)
                && keys.TrueForAll(key => firstAssignment.Owns(key) != secondAssignment.Owns(key))
            )
                rebalanced.TrySetResult();
        }

        firstAssignment.Changed += CheckAssignments;
        secondAssignment.Changed += CheckAssignments;
        var isAssignedByKey = new ConcurrentDictionary<string, bool>();
        var allDelivered = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Func<ChangeDelivery, CancellationToken, Task> RecordDelivery(WorkerAssignment assignment) =>
            (delivery, _) =>
            {
                if (
                    rebalanced.Task.IsCompleted
                    && isAssignedByKey.TryAdd(
                        delivery.Envelope.Subject.ToString(),
                        assignment.Owns(delivery.Envelope.Subject)
                    )
                    && isAssignedByKey.Count == keys.Count
                )
                    allDelivered.TrySetResult();
                return Task.CompletedTask;
            };

        using var firstPump = bus.CreatePump(options, RecordDelivery(firstAssignment), firstAssignment);
        using var secondPump = bus.CreatePump(options, RecordDelivery(secondAssignment), secondAssignment);
        await firstPump.StartAsync(CancellationToken.None);
        await secondPump.StartAsync(CancellationToken.None);
        await rebalanced.Task.WaitAsync(WaitTimeout);
        await publisher.PublishAsync(MockBusFixture.Batch("more", 20, 20), CancellationToken.None);
        await allDelivered.Task.WaitAsync(WaitTimeout);

        Assert.All(isAssignedByKey, entry => Assert.True(entry.Value, entry.Key));
        await firstPump.StopAsync(CancellationToken.None);
        await secondPump.StopAsync(CancellationToken.None);
    }

    /// <summary>Closing waits for the last commit, which waits for the coordinator as long as a session lasts.</summary>
    [Fact]
    public async Task Pump_stops_while_its_last_commit_cannot_reach_Kafka()
    {
        var (started, released) = (new TaskCompletionSource(), new TaskCompletionSource());
        var kafka = MockBus.Start();
        var options = kafka.CreateOptions("changes", _spool.Path);
        options.Kafka["session.timeout.ms"] = "60000";
        using var pump = bus.CreatePump(options, (_, _) =>
        {
            started.TrySetResult();
            return released.Task;
        });
        using (kafka)
        {
            using var publisher = await bus.PublishAsync(options, count: 1, keys: 1);
            await publisher.StopAsync(CancellationToken.None);
            await pump.StartAsync(CancellationToken.None);
            await started.Task.WaitAsync(WaitTimeout);
        }

        released.SetResult();

        Assert.Null(await Record.ExceptionAsync(() => pump.StopAsync(CancellationToken.None).WaitAsync(WaitTimeout)));
    }

    /// <summary>The Kafka client keeps such partitions paused across the revocation.</summary>
    [Fact]
    [Trait("Category", "Soak")]
    public async Task Partitions_revoked_while_the_pump_was_paused_are_read_after_reassignment()
    {
        static TaskCompletionSource Signal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
        var options = bus.NewTopicOptions(_spool.Path);
        using var publisher = await bus.PublishAsync(options, count: 2, keys: 2);
        var keyPerPartition = Enumerable
            .Range(10, 100)
            .Select(i => SampleEvents.Topic($"orders-{i}"))
            .DistinctBy(key => KeyPartitioner.PartitionFor(key.ToString(), 4))
            .ToList();
        var (bufferFull, rebalanced, released) = (Signal(), Signal(), Signal());
        var (startedCount, seen) = (0, Channel.CreateUnbounded<ResourceKey>());
        using var busyPump = bus.CreatePump(
            options,
            async (delivery, cancellationToken) =>
            {
                if (Interlocked.Increment(ref startedCount) == 2)
                    bufferFull.SetResult();
                await released.Task.WaitAsync(cancellationToken);
                await seen.Writer.WriteAsync(delivery.Envelope.Subject, cancellationToken);
            },
            maxBufferedBytes: (await MockBusFixture.ReadAllAsync(options)).Sum(record => record.Bytes.Length)
        );
        var assignment = new WorkerAssignment();
        assignment.Changed += () =>
        {
            if (keyPerPartition.Exists(assignment.Owns))
                rebalanced.TrySetResult();
        };
        using var otherPump = bus.CreatePump(options, (_, _) => Task.CompletedTask, assignment);

        await busyPump.StartAsync(CancellationToken.None);
        await bufferFull.Task.WaitAsync(WaitTimeout);
        await otherPump.StartAsync(CancellationToken.None);
        await rebalanced.Task.WaitAsync(WaitTimeout);
        released.SetResult();
        await otherPump.StopAsync(CancellationToken.None);

        using var timeout = new CancellationTokenSource(WaitTimeout);
        foreach (var key in keyPerPartition)
        {
            await publisher.PublishAsync([SampleEvents.Requested("again", key)], CancellationToken.None);
            await seen.Reader.ReadAllAsync(timeout.Token).FirstAsync(subject => subject == key);
        }

        await busyPump.StopAsync(CancellationToken.None);
    }

    public void Dispose() => _spool.Dispose();
}

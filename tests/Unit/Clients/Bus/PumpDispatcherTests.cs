using System.Diagnostics;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Tests.Support.Events;
using GitOpsKafka.Tests.Unit.Core.Events;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

public sealed class PumpDispatcherTests(MockBusFixture bus) : IClassFixture<MockBusFixture>
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<string, Gate> _gates = [];
    private ChainHead _head = ChainHead.Start("reconciler-1");

    [Fact]
    public async Task Committable_offset_does_not_pass_an_unfinished_event()
    {
        var dispatcher = CreateDispatcher();
        Accept(dispatcher, 0, "orders", 1);
        Accept(dispatcher, 1, "bills", 2);
        await GateOf("orders").Entered;
        GateOf("bills").Open();
        await GateOf("bills").Exited;

        Assert.Equal((0, 0), Assert.Single(dispatcher.TakeCommittableOffsets()));
        GateOf("orders").Open();
        await WaitUntilAsync(() => dispatcher.OpenCount == 0);
        Assert.Equal((0, 2), Assert.Single(dispatcher.TakeCommittableOffsets()));
        Assert.Empty(dispatcher.TakeCommittableOffsets());
    }

    [Fact]
    public void Record_that_needs_no_handler_counts_as_done()
    {
        var dispatcher = CreateDispatcher();
        dispatcher.Accept(SampleAuditLog.Record(SampleAuditLog.Seal(1, 3, _head), 0, 0));
        dispatcher.Accept(new AuditLogRecord(0, 1, "orders", "garbage"u8.ToArray(), SampleEvents.Noon));

        Assert.Equal((0, 2), Assert.Single(dispatcher.TakeCommittableOffsets()));
    }

    [Fact]
    public async Task Revocation_waits_for_running_handlers_and_starts_no_new_ones()
    {
        var dispatcher = CreateDispatcher();
        Accept(dispatcher, 0, "orders", 1);
        Accept(dispatcher, 1, "orders", 2);
        await GateOf("orders").Entered;

        var revoked = Task.Run(() => dispatcher.Revoke([0]));
        Assert.True(SpinWait.SpinUntil(() => dispatcher.OpenCount == 0, WaitTimeout));
        Assert.False(revoked.IsCompleted);
        GateOf("orders").Open();

        Assert.Equal((0, 1), Assert.Single(await revoked.WaitAsync(WaitTimeout)));
        Assert.Equal(1, GateOf("orders").Count);
    }

    [Fact]
    public async Task Handler_that_exceeds_the_grace_period_is_canceled_and_its_event_stays_unfinished()
    {
        var dispatcher = CreateDispatcher(new PumpOptions { RevokeTimeout = TimeSpan.Zero });
        Accept(dispatcher, 0, "orders", 1);
        await GateOf("orders").Entered;

        Assert.Equal((0, 0), Assert.Single(dispatcher.Revoke([0])));
        await GateOf("orders").Exited;
    }

    [Fact]
    public async Task Lost_partition_stores_no_offset_even_if_its_handler_succeeds()
    {
        var dispatcher = CreateDispatcher();
        Accept(dispatcher, 0, "orders", 1);
        await GateOf("orders").Entered;

        dispatcher.Abort([0]);
        GateOf("orders").Open();

        await GateOf("orders").Exited;
        Assert.Empty(dispatcher.TakeCommittableOffsets());
        Assert.Equal(0, dispatcher.OpenCount);
    }

    [Fact]
    public async Task Newer_change_supersedes_older_changes_of_the_same_key()
    {
        var superseded = new TaskCompletionSource<long>();
        var dispatcher = CreateDispatcher(new PumpOptions(), async (delivery, cancellationToken) =>
        {
            var newer = new TaskCompletionSource();
            await using var registration = delivery.Superseded.Register(newer.SetResult);
            await newer.Task.WaitAsync(cancellationToken);
            superseded.TrySetResult(((PlatformEvent.ChangeRequested)delivery.Envelope.Data).Cause.Commit.Sequence);
        });

        Accept(dispatcher, 0, "orders", 7);
        Accept(dispatcher, 1, "orders", 7);
        Assert.False(superseded.Task.IsCompleted);
        Accept(dispatcher, 2, "orders", 8);

        Assert.Equal(7, await superseded.Task.WaitAsync(WaitTimeout));
        dispatcher.Abort([0]);
    }

    [Theory]
    [InlineData(ChangeOperation.Delete, true)]
    [InlineData(ChangeOperation.Update, false)]
    public async Task Change_of_another_source_supersedes_only_a_deletion(ChangeOperation first, bool isSuperseded)
    {
        var superseded = new ConcurrentQueue<bool>();
        var dispatcher = CreateDispatcher(new PumpOptions(), async (delivery, cancellationToken) =>
        {
            await GateOf("all").PassAsync(cancellationToken);
            superseded.Enqueue(delivery.Superseded.IsCancellationRequested);
        });
        var request = SampleEvents.Requested("c0", SampleEvents.Topic("orders"));
        var commit = request.Cause.Commit with { Source = ResourceKey.Of("GitSource", "shop", "team"), Sequence = 1 };

        Accept(dispatcher, 0, request with { Operation = first });
        Accept(dispatcher, 1, request with { ChangeId = "c1", Cause = request.Cause with { Commit = commit } });
        GateOf("all").Open();
        await WaitUntilAsync(() => dispatcher.OpenCount == 0);

        Assert.Equal([isSuperseded, false], superseded);
    }

    [Fact]
    public async Task Blocked_event_neither_waits_for_nor_cancels_work_on_its_resource()
    {
        var blockDelivered = new TaskCompletionSource();
        var dispatcher = CreateDispatcher(new PumpOptions(), async (delivery, cancellationToken) =>
        {
            if (delivery.Envelope.Data is PlatformEvent.ChangeBlocked)
                blockDelivered.SetResult();
            else
                await GateOf("orders").PassAsync(delivery.Superseded);
        });

        Accept(dispatcher, 0, "orders", 7);
        await GateOf("orders").Entered;
        Accept(dispatcher, 1, SampleEvents.OneOfEach.OfType<PlatformEvent.ChangeBlocked>().Single());
        await blockDelivered.Task.WaitAsync(WaitTimeout);

        GateOf("orders").Open();
        await WaitUntilAsync(() => dispatcher.OpenCount == 0);
        Assert.Equal((0, 2), Assert.Single(dispatcher.TakeCommittableOffsets()));
    }

    [Fact]
    public async Task Confirmation_neither_waits_for_nor_cancels_a_change_or_a_block()
    {
        var confirmed = new TaskCompletionSource();
        var dispatcher = CreateDispatcher(new PumpOptions(), async (delivery, cancellationToken) =>
        {
            if (delivery.Envelope.Data is PlatformEvent.ChangeConfirmed)
                confirmed.SetResult();
            else
                await GateOf(delivery.Offset == 0 ? "change" : "block").PassAsync(delivery.Superseded);
        });

        Accept(dispatcher, 0, "orders", 7);
        Accept(dispatcher, 1, SampleEvents.OneOfEach.OfType<PlatformEvent.ChangeBlocked>().Single());
        await Task.WhenAll(GateOf("change").Entered, GateOf("block").Entered);
        Accept(dispatcher, 2, SampleEvents.OneOfEach.OfType<PlatformEvent.ChangeConfirmed>().Single());
        await confirmed.Task.WaitAsync(WaitTimeout);

        GateOf("change").Open();
        GateOf("block").Open();
        await WaitUntilAsync(() => dispatcher.OpenCount == 0);
        Assert.Equal((0, 3), Assert.Single(dispatcher.TakeCommittableOffsets()));
    }

    [Fact]
    public async Task Topic_does_not_wait_for_a_slow_cluster_change()
    {
        var dispatcher = CreateDispatcher(new PumpOptions { Concurrency = 1, ClusterConcurrency = 1 });
        Accept(dispatcher, 0, SampleEvents.Requested("c0", ResourceKey.Parse("KafkaCluster/streaming/prod")));
        await GateOf("prod").Entered;

        Accept(dispatcher, 1, "orders", 7);
        await GateOf("orders").Entered;

        GateOf("orders").Open();
        GateOf("prod").Open();
        await WaitUntilAsync(() => dispatcher.OpenCount == 0);
    }

    [Fact]
    public async Task Topic_does_not_wait_for_a_replication_factor_change_of_another_topic()
    {
        var dispatcher = CreateDispatcher(new PumpOptions { Concurrency = 1, MoveConcurrency = 1 });
        Accept(
            dispatcher,
            0,
            SampleEvents.Requested("c0", SampleEvents.Topic("returns")) with
            {
                Deltas = [new FieldDelta("spec.replicationFactor", SampleEvents.Json("1"), SampleEvents.Json("3"))],
            }
        );
        await GateOf("returns").Entered;

        Accept(dispatcher, 1, "orders", 7);
        await GateOf("orders").Entered;

        GateOf("orders").Open();
        GateOf("returns").Open();
        await WaitUntilAsync(() => dispatcher.OpenCount == 0);
    }

    [Fact]
    public async Task Topic_does_not_wait_for_the_topics_of_another_cluster()
    {
        var dispatcher = CreateDispatcher(new PumpOptions { Concurrency = 1 });
        Accept(dispatcher, 0, InCluster("returns", "unreachable"));
        await GateOf("returns").Entered;

        Accept(dispatcher, 1, InCluster("orders", "healthy"));
        await GateOf("orders").Entered.WaitAsync(WaitTimeout);

        Assert.Equal(2, dispatcher.OpenCount);
        GateOf("orders").Open();
        GateOf("returns").Open();
        await WaitUntilAsync(() => dispatcher.OpenCount == 0);

        static PlatformEvent InCluster(string topic, string cluster)
        {
            var manifest = SampleEvents.Json($$"""{"spec": {"clusterRef": {"name": "{{cluster}}"} } }""");
            return SampleEvents.Requested(topic, SampleEvents.Topic(topic)) with { Manifest = manifest };
        }
    }

    [Fact]
    public async Task Replication_factor_change_does_not_wait_for_one_in_another_cluster()
    {
        var dispatcher = CreateDispatcher(new PumpOptions { MoveConcurrency = 1 });
        Accept(dispatcher, 0, Move("returns", "unreachable"));
        await GateOf("returns").Entered;

        Accept(dispatcher, 1, Move("orders", "healthy"));
        await GateOf("orders").Entered;

        Assert.Equal(2, dispatcher.OpenCount);
        dispatcher.Abort([0]);

        static PlatformEvent Move(string topic, string cluster) =>
            SampleEvents.Requested(topic, SampleEvents.Topic(topic)) with
            {
                Manifest = SampleEvents.Json($$"""{"spec": {"clusterRef": {"name": "{{cluster}}"} } }"""),
                Deltas = [new FieldDelta("spec.replicationFactor", SampleEvents.Json("1"), SampleEvents.Json("3"))],
            };
    }

    [Fact]
    public async Task Failing_event_is_retried_while_other_keys_continue()
    {
        var attempts = new ConcurrentQueue<int>();
        var billsHandled = new TaskCompletionSource();
        var dispatcher = CreateDispatcher(
            new PumpOptions { Concurrency = 1, InitialBackoff = TimeSpan.FromMilliseconds(5) },
            async (delivery, _) =>
            {
                if (delivery.Envelope.Subject.Name == "bills")
                {
                    billsHandled.TrySetResult();
                    return;
                }

                attempts.Enqueue(delivery.Attempt);
                // Fail until the other key has passed through the only slot, and at least twice.
                if (!billsHandled.Task.IsCompleted || attempts.Count < 3)
                    throw new InvalidOperationException("no broker answered");
                await Task.CompletedTask;
            }
        );

        Accept(dispatcher, 0, "orders", 1);
        Accept(dispatcher, 1, "bills", 1);
        await WaitUntilAsync(() => dispatcher.OpenCount == 0);

        Assert.Equal(Enumerable.Range(1, attempts.Count), attempts);
        Assert.True(attempts.Count >= 3);
    }

    [Fact]
    public async Task Revocation_ends_the_wait_for_a_retry_and_leaves_the_event_unfinished()
    {
        var failed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var minute = TimeSpan.FromMinutes(1);
        var options = new PumpOptions
        {
            InitialBackoff = minute,
            MaxBackoff = minute,
            RevokeTimeout = minute,
        };
        var dispatcher = CreateDispatcher(options, (_, _) =>
        {
            failed.SetResult();
            throw new InvalidOperationException("no broker answered");
        });
        Accept(dispatcher, 0, "orders", 1);
        await failed.Task.WaitAsync(WaitTimeout);

        Assert.Equal((0, 0), Assert.Single(await Task.Run(() => dispatcher.Revoke([0])).WaitAsync(WaitTimeout)));
    }

    [Fact]
    public async Task Timeout_in_the_handler_is_retried_with_the_shortest_allowed_delay()
    {
        var millisecond = TimeSpan.FromMilliseconds(1);
        var lastAttempt = 0;
        var dispatcher = CreateDispatcher(new PumpOptions { InitialBackoff = millisecond }, (delivery, _) =>
        {
            lastAttempt = delivery.Attempt;
            return lastAttempt < 3 ? throw new TaskCanceledException() : Task.CompletedTask;
        });

        Accept(dispatcher, 0, "orders", 1);
        await WaitUntilAsync(() => dispatcher.OpenCount == 0);

        Assert.Equal(3, lastAttempt);
    }

    [Fact]
    public async Task Waiting_change_is_superseded_and_keeps_its_place_before_the_newer_change()
    {
        var handled = new ConcurrentQueue<(long Offset, bool IsSuperseded)>();
        var dispatcher = CreateDispatcher(new PumpOptions { MaxBuffered = 1 }, async (delivery, cancellationToken) =>
        {
            await GateOf("all").PassAsync(cancellationToken);
            handled.Enqueue((delivery.Offset, delivery.Superseded.IsCancellationRequested));
        });
        Accept(dispatcher, 0, "bills", 7);
        Accept(dispatcher, 1, "orders", 7);
        Accept(dispatcher, 2, "orders", 8);

        GateOf("all").Open();
        await WaitUntilAsync(() => dispatcher.OpenCount == 0);

        Assert.Equal([(0L, false), (1L, true), (2L, false)], handled);
        Assert.Equal(0, dispatcher.BufferedBytes);
    }

    [Fact]
    public async Task Waiting_events_of_a_lost_partition_are_dropped_and_do_not_block_their_lane()
    {
        var dispatcher = CreateDispatcher(new PumpOptions { MaxBuffered = 1 });
        Accept(dispatcher, 0, "orders", 1);
        Accept(dispatcher, 1, "bills", 1);
        await GateOf("orders").Entered;

        dispatcher.Abort([0]);
        dispatcher.Assign([0]);
        GateOf("returns").Open();
        Accept(dispatcher, 2, "returns", 1);

        await GateOf("returns").Exited;
        Assert.Equal(0, GateOf("bills").Count);
    }

    [Fact]
    public async Task Handler_continues_the_trace_of_its_event()
    {
        const string TraceId = "0af7651916cd43dd8448eb211c80319c";
        const string SpanId = "b7ad6b7169203331";
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == BusMetrics.Name,
            SampleUsingParentId = (ref activity) =>
                activity.Parent.Contains(TraceId, StringComparison.Ordinal)
                    ? ActivitySamplingResult.AllData
                    : ActivitySamplingResult.None,
        };
        ActivitySource.AddActivityListener(listener);
        var span = new TaskCompletionSource<Activity?>();
        var dispatcher = CreateDispatcher(new PumpOptions(), (_, _) =>
        {
            span.SetResult(Activity.Current);
            return Task.CompletedTask;
        });
        var request = SampleEvents.Requested("c0", SampleEvents.Topic("orders"));
        var link = EventChain.Seal(request, SampleEvents.Noon, "/r", _head, $"00-{TraceId}-{SpanId}-01");

        dispatcher.Accept(SampleAuditLog.Record(link, 0, 0));

        var current = await span.Task.WaitAsync(WaitTimeout);
        Assert.NotNull(current);
        Assert.Equal((TraceId, SpanId), (current.TraceId.ToString(), current.ParentSpanId.ToString()));
    }

    private static async Task WaitUntilAsync(Func<bool> condition)
    {
        using var timeout = new CancellationTokenSource(WaitTimeout);
        while (!condition())
        {
            timeout.Token.ThrowIfCancellationRequested();
            await Task.Yield();
        }
    }

    private PumpDispatcher CreateDispatcher(
        PumpOptions? options = null,
        Func<ChangeDelivery, CancellationToken, Task>? handler = null
    )
    {
        var dispatcher = new PumpDispatcher(
            options ?? new PumpOptions(),
            handler
                ?? (
                    (delivery, cancellationToken) => GateOf(delivery.Envelope.Subject.Name).PassAsync(cancellationToken)
                ),
            TimeProvider.System,
            bus.CreateMetrics(),
            NullLogger.Instance
        );
        dispatcher.Assign([0]);
        return dispatcher;
    }

    private void Accept(PumpDispatcher dispatcher, long offset, string topic, long commitSequence) =>
        Accept(dispatcher, offset, SampleEvents.Requested($"c{offset}", SampleEvents.Topic(topic), commitSequence));

    private void Accept(PumpDispatcher dispatcher, long offset, PlatformEvent data)
    {
        var sealedEvent = EventChain.Seal(data, SampleEvents.Noon, "/r", _head, null);
        _head = sealedEvent.Head;
        dispatcher.Accept(SampleAuditLog.Record(sealedEvent, 0, offset));
    }

    private Gate GateOf(string topic) => _gates.GetOrAdd(topic, _ => new Gate());

    /// <summary>Blocks a handler until the test opens the gate.</summary>
    private sealed class Gate
    {
        private readonly TaskCompletionSource _entered = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private readonly TaskCompletionSource _open = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private readonly TaskCompletionSource _exited = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task Entered => _entered.Task.WaitAsync(WaitTimeout);

        public Task Exited => _exited.Task.WaitAsync(WaitTimeout);

        public int Count { get; private set; }

        public void Open() => _open.TrySetResult();

        public async Task PassAsync(CancellationToken cancellationToken)
        {
            Count++;
            _entered.TrySetResult();
            try
            {
                await _open.Task.WaitAsync(cancellationToken);
            }
            finally
            {
                _exited.TrySetResult();
            }
        }
    }
}

using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Clients.Bus.Spooling;
using GitOpsKafka.Tests.Support.Events;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

public sealed class KafkaEventPublisherTests(MockBusFixture bus) : IClassFixture<MockBusFixture>, IDisposable
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(15);

    private readonly TemporaryFolder _spool = new();

    [Fact]
    public async Task Published_events_are_read_back_in_order_with_an_intact_chain()
    {
        var options = bus.NewTopicOptions(_spool.Path);
        using var publisher = bus.CreatePublisher(options);
        await publisher.StartAsync(CancellationToken.None);

        await Task.WhenAll(
            Enumerable.Range(0, 50).Select(batch => publisher.PublishAsync(Batch(batch, 10), CancellationToken.None))
        );
        await publisher.FlushAsync(CancellationToken.None).WaitAsync(WaitTimeout);

        var records = await MockBusFixture.ReadAllAsync(options);
        var report = AuditLogVerifier.Verify(records, [publisher.Head]);
        Assert.Equal(500, records.Count);
        Assert.Empty(report.Findings);
        Assert.Equal(0, publisher.PendingCount);
        Assert.True(records.Select(record => record.Partition).Distinct().Count() > 1);
    }

    [Fact]
    public async Task Crash_before_any_acknowledgment_neither_loses_nor_duplicates_events()
    {
        var options = bus.NewTopicOptions(_spool.Path);
        var delivered = new List<(string, byte[])>();
        using (var spool = EventSpool.Open(_spool.Path, "reconciler", 1 << 20, NullLogger.Instance))
        {
            await spool.AppendAsync(head => SealAll(Batch(1, 20), head));
            delivered.AddRange(spool.GetDurableAfter(0, 13).Select(pending => (pending.Key, pending.Bytes.ToArray())));
        }

        await MockBusFixture.ProduceAsync(options, [.. delivered]);
        using var publisher = bus.CreatePublisher(options);
        await publisher.StartAsync(CancellationToken.None);
        await publisher.PublishAsync(Batch(2, 5), CancellationToken.None);
        await publisher.FlushAsync(CancellationToken.None).WaitAsync(WaitTimeout);

        await AssertIntactAsync(options, publisher.Head, 25);
    }

    /// <summary>
    /// Every webhook pod starts with a new spool, and the audit log is retained forever. The test puts the events into
    /// the topic first: if the recovery read the topic, it would confirm them.
    /// </summary>
    [Fact]
    public async Task New_spool_does_not_read_the_audit_log_before_sending()
    {
        var options = bus.NewTopicOptions(_spool.Path);
        using var spool = EventSpool.Open(_spool.Path, "webhook", 1 << 20, NullLogger.Instance);
        await spool.AppendAsync(head => SealAll(Batch(1, 3), head));
        await MockBusFixture.ProduceAsync(
            options,
            [.. spool.GetDurableAfter(0, 3).Select(pending => (pending.Key, pending.Bytes.ToArray()))]
        );
        var reader = new AuditLogReader(options, NullLogger<AuditLogReader>.Instance);

        await SpoolRecovery.RunAsync(spool, reader, NullLogger.Instance, CancellationToken.None);

        Assert.Equal(3, spool.PendingCount);
        Assert.Equal(3, spool.Positions.Values.Sum());
    }

    [Fact]
    public async Task Crash_during_publishing_neither_loses_nor_duplicates_events()
    {
        var options = bus.NewTopicOptions(_spool.Path);
        TemporaryFolder crashed;
        using (var publisher = bus.CreatePublisher(options))
        {
            await publisher.StartAsync(CancellationToken.None);
            await publisher.PublishAsync(Batch(1, 40), CancellationToken.None);
            await publisher.FlushAsync(CancellationToken.None).WaitAsync(WaitTimeout);
            await publisher.PublishAsync(Batch(2, 200), CancellationToken.None);
            crashed = _spool.Snapshot();
            await publisher.StopAsync(CancellationToken.None);
        }

        using (crashed)
        {
            options.SpoolDirectory = crashed.Path;
            using var publisher = bus.CreatePublisher(options);
            await publisher.StartAsync(CancellationToken.None);
            await publisher.PublishAsync(Batch(3, 10), CancellationToken.None);
            await publisher.FlushAsync(CancellationToken.None).WaitAsync(WaitTimeout);

            await AssertIntactAsync(options, publisher.Head, 250);
        }
    }

    [Fact]
    public async Task Spool_restored_from_an_old_copy_starts_a_new_chain()
    {
        var options = bus.NewTopicOptions(_spool.Path);
        TemporaryFolder copy;
        ChainHead oldHead;
        using (var publisher = bus.CreatePublisher(options))
        {
            await publisher.StartAsync(CancellationToken.None);
            await publisher.PublishAsync(Batch(1, 5), CancellationToken.None);
            await publisher.FlushAsync(CancellationToken.None).WaitAsync(WaitTimeout);
            copy = _spool.Snapshot();
            await publisher.PublishAsync(Batch(2, 5), CancellationToken.None);
            await publisher.FlushAsync(CancellationToken.None).WaitAsync(WaitTimeout);
            oldHead = publisher.Head;
            await publisher.StopAsync(CancellationToken.None);
        }

        using (copy)
        {
            options.SpoolDirectory = copy.Path;
            using var publisher = bus.CreatePublisher(options);
            await publisher.PublishAsync(Batch(3, 5), CancellationToken.None);
            await publisher.StartAsync(CancellationToken.None);
            await WaitUntilEmptyAsync(publisher);

            var report = AuditLogVerifier.Verify(await MockBusFixture.ReadAllAsync(options), [oldHead, publisher.Head]);
            Assert.Empty(report.Findings);
            Assert.Equal([5L, 10L], report.Chains.Select(chain => chain.Count).Order());
        }
    }

    [Fact]
    public async Task Unreachable_Kafka_at_startup_only_delays_the_events()
    {
        var options = bus.NewTopicOptions(_spool.Path);
        using var proxy = new LoopbackProxy(options.BootstrapServers);
        (options.BootstrapServers, options.RequestTimeout) = (proxy.Address, TimeSpan.FromMilliseconds(300));
        using var publisher = bus.CreatePublisher(options);
        await publisher.StartAsync(CancellationToken.None);

        await publisher.PublishAsync(Batch(1, 10), CancellationToken.None);
        Assert.Equal(10, publisher.PendingCount);
        Assert.False(publisher.IsConnected);

        proxy.Open();
        await publisher.FlushAsync(CancellationToken.None).WaitAsync(WaitTimeout);
        await AssertIntactAsync(options, publisher.Head, 10);
    }

    /// <summary>Kafka 4 rejects records with a timestamp in the future.</summary>
    [Fact]
    public async Task Event_sealed_with_a_future_time_is_sent_with_the_current_timestamp()
    {
        var options = bus.NewTopicOptions(_spool.Path);
        using (var spool = EventSpool.Open(_spool.Path, "reconciler", 1 << 20, NullLogger.Instance))
            await spool.AppendAsync(head =>
                [EventChain.Seal(Batch(1, 1)[0], SampleEvents.Noon.AddYears(50), "/reconciler/platform", head, null)]
            );
        using var publisher = bus.CreatePublisher(options);
        await publisher.StartAsync(CancellationToken.None);
        await publisher.FlushAsync(CancellationToken.None).WaitAsync(WaitTimeout);

        var record = Assert.Single(await MockBusFixture.ReadAllAsync(options));

        Assert.True(record.Timestamp <= TimeProvider.System.GetUtcNow(), $"{record.Timestamp}");
        Assert.Empty(AuditLogVerifier.Verify([record], [publisher.Head]).Findings);
    }

    [Fact]
    public async Task Oversized_event_is_rejected_with_its_whole_batch()
    {
        var options = bus.NewTopicOptions(_spool.Path);
        options.MaxEventBytes = 5000;
        using var publisher = bus.CreatePublisher(options);
        PlatformEvent[] large = [LargeEvent("orders"), LargeEvent("payments")];

        var failure = await Assert.ThrowsAsync<EventTooLargeException>(() =>
            publisher.PublishAsync([large[0], .. Batch(1, 1), large[1]], CancellationToken.None)
        );

        Assert.Contains("at most 5000", failure.Message, StringComparison.Ordinal);
        Assert.Equal<PlatformEvent>(large, failure.Events);
        Assert.Equal(0, publisher.PendingCount);
    }

    [Fact]
    public async Task Reader_starts_at_the_given_offsets_and_follows_new_events()
    {
        var options = bus.NewTopicOptions(_spool.Path);
        using var publisher = bus.CreatePublisher(options);
        await publisher.StartAsync(CancellationToken.None);
        await publisher.PublishAsync(Batch(1, 8), CancellationToken.None);
        await publisher.FlushAsync(CancellationToken.None).WaitAsync(WaitTimeout);
        var reader = new AuditLogReader(options, NullLogger<AuditLogReader>.Instance);
        var ends = await reader.GetEndOffsetsAsync(CancellationToken.None);

        using var timeout = new CancellationTokenSource(WaitTimeout);
        await using var following = reader
            .ReadAsync(new AuditLogStart.At(ends), follow: true, timeout.Token)
            .GetAsyncEnumerator(timeout.Token);
        var next = following.MoveNextAsync();
        await publisher.PublishAsync(
            [SampleEvents.Requested("c9", SampleEvents.Topic("payments"))],
            CancellationToken.None
        );

        Assert.True(await next);
        Assert.Equal("KafkaTopic/streaming/payments", following.Current.Key);
        Assert.Equal(8, ends.Values.Sum());
    }

    /// <summary>A command that follows the audit log may start before the publisher has created the topic.</summary>
    [Fact]
    public async Task Following_reader_waits_for_the_topic_to_be_created()
    {
        var options = bus.NewTopicOptions(_spool.Path);
        options.Topic = "later";
        var reader = new AuditLogReader(options, NullLogger<AuditLogReader>.Instance);
        using var timeout = new CancellationTokenSource(WaitTimeout);
        await using var following = reader
            .ReadAsync(new AuditLogStart.Beginning(), follow: true, timeout.Token)
            .GetAsyncEnumerator(timeout.Token);

        var next = following.MoveNextAsync();
        Assert.Empty(await reader.GetEndOffsetsAsync(timeout.Token));
        await MockBusFixture.ProduceAsync(options, ("KafkaTopic/streaming/orders", "one"u8.ToArray()));

        Assert.True(await next);
    }

    public void Dispose() => _spool.Dispose();

    private static async Task AssertIntactAsync(BusOptions options, ChainHead head, int count)
    {
        var records = await MockBusFixture.ReadAllAsync(options);

        Assert.Equal(count, records.Count);
        Assert.Empty(AuditLogVerifier.Verify(records, [head]).Findings);
    }

    /// <summary>
    /// Flushes until the spool is empty. A flush waits for one sequence number, and a new chain renumbers the events in
    /// the meantime.
    /// </summary>
    private static async Task WaitUntilEmptyAsync(KafkaEventPublisher publisher)
    {
        while (publisher.PendingCount > 0 || !publisher.IsConnected)
            await publisher.FlushAsync(CancellationToken.None).WaitAsync(WaitTimeout);
    }

    private static PlatformEvent.ChangeFailed LargeEvent(string topic) =>
        new("c1", SampleEvents.Topic(topic), "Refused", new string('x', 5000), false, 1);

    private static List<PlatformEvent> Batch(int batch, int count) =>
        [
            .. Enumerable
                .Range(0, count)
                .Select(i => SampleEvents.Requested($"c{batch}-{i}", SampleEvents.Topic($"orders-{i % 7}"))),
        ];

    private static List<SealedEvent> SealAll(List<PlatformEvent> events, ChainHead head)
    {
        var sealedEvents = new List<SealedEvent>();
        foreach (var data in events)
        {
            sealedEvents.Add(EventChain.Seal(data, SampleEvents.Noon, "/reconciler/platform", head, null));
            head = sealedEvents[^1].Head;
        }

        return sealedEvents;
    }
}

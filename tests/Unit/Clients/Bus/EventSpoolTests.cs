using CsCheck;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Bus.Spooling;
using GitOpsKafka.Tests.Support.Events;
using GitOpsKafka.Tests.Unit.Core.Events;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

public sealed class EventSpoolTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    [Fact]
    public async Task Spool_keeps_its_chain_and_pending_events_across_a_restart()
    {
        ChainHead head;
        using (var spool = Open())
        {
            await spool.AppendAsync(Seal(3));
            await spool.AppendAsync(Seal(2));
            spool.Confirm(1, 0, 10);
            spool.Confirm(4, 2, 7);
            head = spool.Head;
        }

        using var reopened = Open();

        Assert.Equal(head, reopened.Head);
        Assert.Equal(5, head.Sequence);
        Assert.Equal([2L, 3L, 5L], reopened.GetDurableAfter(0, 100).Select(pending => pending.Sequence));
        Assert.Equal((11, 8), (reopened.Positions[0], reopened.Positions[2]));
    }

    [Fact]
    public void Second_process_on_the_same_spool_is_rejected()
    {
        using var spool = Open();

        Assert.Contains("another process", Assert.Throws<SpoolException>(Open).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Torn_write_at_any_position_loses_only_the_torn_entry()
    {
        long before,
            after;
        using (var spool = Open())
        {
            await spool.AppendAsync(Seal(2));
            before = JournalSize();
            await spool.AppendAsync(Seal(1));
            after = JournalSize();
        }

        for (var length = before; length < after; length += 7)
        {
            using var crashed = _folder.Snapshot();
            using (var file = File.OpenWrite(Path.Combine(crashed.Path, "events.journal")))
                file.SetLength(length);

            using var spool = EventSpool.Open(crashed.Path, "reconciler", 1 << 20, NullLogger.Instance);
            Assert.Equal(2, spool.Head.Sequence);
            await spool.AppendAsync(Seal(1));
            Assert.Equal(3, spool.GetDurableAfter(0, 9).Count);
        }
    }

    [Fact]
    public async Task Trailing_zeros_after_a_power_failure_are_truncated()
    {
        using (var spool = Open())
            await spool.AppendAsync(Seal(1));
        using (var file = new FileStream(Path.Combine(_folder.Path, "events.journal"), FileMode.Append))
            file.Write(new byte[4096]);

        using var reopened = Open();

        Assert.Equal(1, reopened.PendingCount);
    }

    [Fact]
    public async Task Batch_that_cannot_be_sealed_leaves_the_spool_unchanged()
    {
        using var spool = Open();

        await Assert.ThrowsAsync<InvalidOperationException>(() =>
            spool.AppendAsync(_ => throw new InvalidOperationException("too large"))
        );
        await spool.AppendAsync(Seal(1));

        Assert.Equal(1, spool.Head.Sequence);
    }

    [Fact]
    public async Task Full_spool_rejects_events_with_a_remedy()
    {
        using var spool = EventSpool.Open(_folder.Path, "reconciler", 1000, NullLogger.Instance);

        var failure = await Assert.ThrowsAsync<SpoolException>(() => spool.AppendAsync(Seal(9)));

        Assert.Contains("restore the connection to Kafka", failure.Message, StringComparison.Ordinal);
        Assert.Equal(0, spool.PendingCount);
    }

    [Fact]
    public async Task Spool_is_full_from_a_rejection_until_it_accepts_events_again()
    {
        using var spool = EventSpool.Open(_folder.Path, "worker", 8000, NullLogger.Instance);
        await spool.AppendAsync(Seal(1));
        Assert.False(spool.IsFull);

        await Assert.ThrowsAsync<SpoolException>(() => spool.AppendAsync(Seal(99)));
        Assert.True(spool.IsFull);

        await spool.AppendAsync(Seal(1));
        Assert.False(spool.IsFull);
    }

    [Fact]
    public async Task Wait_for_confirmation_ends_when_all_earlier_events_are_confirmed()
    {
        using var spool = Open();
        await spool.AppendAsync(Seal(2));

        var confirmed = spool.WhenConfirmedAsync(2, CancellationToken.None);
        spool.Confirm(2, 0, 0);
        Assert.False(confirmed.IsCompleted);
        spool.Confirm(1, 1, 0);

        await confirmed;
        await spool.WhenConfirmedAsync(2, CancellationToken.None);
    }

    [Fact]
    public async Task Crash_loses_only_the_newest_confirmations()
    {
        using var spool = EventSpool.Open(_folder.Path, "reconciler", 64 << 20, NullLogger.Instance);
        await spool.AppendAsync(Seal(300));
        for (var sequence = 1; sequence < 300; sequence++)
            spool.Confirm(sequence, 0, sequence - 1);
        using var duringBurst = _folder.Snapshot();
        spool.Confirm(300, 0, 299);
        using var afterBurst = _folder.Snapshot();

        using var first = EventSpool.Open(duringBurst.Path, "reconciler", 64 << 20, NullLogger.Instance);
        using var second = EventSpool.Open(afterBurst.Path, "reconciler", 64 << 20, NullLogger.Instance);

        Assert.Equal((44, 256L), (first.PendingCount, first.Positions[0]));
        Assert.Equal((0, 300L), (second.PendingCount, second.Positions[0]));
    }

    [Fact]
    public async Task File_shrinks_when_most_events_are_confirmed()
    {
        using var spool = EventSpool.Open(_folder.Path, "reconciler", 64 << 20, NullLogger.Instance);
        await AppendLargeAsync(spool);
        var head = spool.Head;

        await spool.CompactAsync();
        Assert.True(JournalSize() < 1 << 20);
        await spool.AppendAsync(Seal(1));
        spool.Dispose();

        using var reopened = Open();
        Assert.Equal((head.Producer, 51), (reopened.Head.Producer, reopened.Head.Sequence));
        Assert.Equal([50L, 51L], reopened.GetDurableAfter(0, 9).Select(pending => pending.Sequence));
        Assert.Equal(50, reopened.Positions[0]);
    }

    /// <summary>The sender shrinks the spool after each batch and must continue if that fails.</summary>
    [Fact]
    public async Task Spool_remains_usable_when_shrinking_fails()
    {
        // A directory at this path simulates a full disk.
        Directory.CreateDirectory(Path.Combine(_folder.Path, "events.journal.new"));
        using var spool = EventSpool.Open(_folder.Path, "reconciler", 64 << 20, NullLogger.Instance);
        await AppendLargeAsync(spool);

        await spool.CompactAsync();
        await spool.AppendAsync(Seal(1));

        Assert.Equal([50L, 51L], spool.GetDurableAfter(0, 9).Select(pending => pending.Sequence));
    }

    [Fact]
    public async Task New_chain_contains_the_pending_events_and_is_intact()
    {
        using var spool = Open();
        await spool.AppendAsync(Seal(4));
        spool.Confirm(1, 0, 0);
        var oldProducer = spool.Head.Producer;

        await spool.BeginNewChainAsync();

        var records = spool
            .GetDurableAfter(0, 9)
            .Select((pending, i) => new AuditLogRecord(0, i, pending.Key, pending.Bytes, pending.Time))
            .ToList();
        Assert.NotEqual(oldProducer, spool.Head.Producer);
        Assert.Equal(3, records.Count);
        Assert.Empty(AuditLogVerifier.Verify(records, [spool.Head]).Findings);
    }

    [Fact]
    public async Task Concurrent_appends_are_all_durable_and_form_one_chain()
    {
        using var spool = Open();

        await Task.WhenAll(Enumerable.Range(0, 50).Select(_ => Task.Run(() => spool.AppendAsync(Seal(2)))));

        var records = spool
            .GetDurableAfter(0, 1000)
            .Select((pending, i) => new AuditLogRecord(0, i, pending.Key, pending.Bytes, pending.Time))
            .ToList();
        Assert.Equal(100, records.Count);
        Assert.Empty(AuditLogVerifier.Verify(records, [spool.Head]).Findings);
    }

    [Fact]
    public void Every_entry_reads_back_as_it_was_written() =>
        Gen.Select(Gen.Long, Gen.Int, Gen.String, Gen.Byte.Array)
            .Sample(
                (number, small, text, bytes) =>
                {
                    var pending = new PendingEvent(number, text, SampleEvents.Noon, text, bytes);
                    var read = Assert
                        .IsType<SpoolRecord.Appended>(SpoolRecord.Read(new SpoolRecord.Appended(pending).ToBytes()))
                        .Event;

                    Assert.Equal(pending with { Bytes = default }, read with { Bytes = default });
                    Assert.Equal(bytes, read.Bytes.ToArray());
                    var confirmed = new SpoolRecord.Confirmed(number, small, number);
                    Assert.Equal(confirmed, SpoolRecord.Read(confirmed.ToBytes()));
                }
            );

    public void Dispose() => _folder.Dispose();

    /// <summary>Appends 50 events with a total of 10 MB, and confirms all but the last one.</summary>
    private static async Task AppendLargeAsync(EventSpool spool)
    {
        var large = new string('x', 200_000);
        for (var i = 1; i <= 50; i++)
            await spool.AppendAsync(head =>
                [
                    EventChain.Seal(
                        new PlatformEvent.ChangeFailed("c1", SampleEvents.Topic("orders"), "Refused", large, false, i),
                        SampleEvents.Noon,
                        "/r",
                        head,
                        null
                    ),
                ]
            );
        for (var i = 1; i < 50; i++)
            spool.Confirm(i, 0, i);
    }

    private static Func<ChainHead, IReadOnlyList<SealedEvent>> Seal(int count) =>
        head =>
        {
            var sealedEvents = new List<SealedEvent>();
            for (var i = 0; i < count; i++)
            {
                sealedEvents.Add(SampleAuditLog.Seal(i, i, head));
                head = sealedEvents[^1].Head;
            }

            return sealedEvents;
        };

    private EventSpool Open() => EventSpool.Open(_folder.Path, "reconciler", 1 << 20, NullLogger.Instance);

    private long JournalSize() => new FileInfo(Path.Combine(_folder.Path, "events.journal")).Length;
}

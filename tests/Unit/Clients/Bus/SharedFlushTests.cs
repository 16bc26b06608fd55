using GitOpsKafka.Clients.Bus.Spooling;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

public sealed class SharedFlushTests : IDisposable
{
    private readonly SharedFlush _flush = new();
    private int _flushCount;

    [Fact]
    public async Task One_flush_covers_every_batch_appended_before_it()
    {
        var (first, second) = (_flush.RecordAppend(), _flush.RecordAppend());

        await _flush.FlushThroughAsync(second, CountFlush);
        await _flush.FlushThroughAsync(first, CountFlush);

        Assert.Equal(1, _flushCount);
    }

    [Fact]
    public async Task Batch_appended_during_a_flush_waits_for_the_next_flush()
    {
        var second = 0L;
        await _flush.FlushThroughAsync(_flush.RecordAppend(), () => second = _flush.RecordAppend());

        await _flush.FlushThroughAsync(second, CountFlush);

        Assert.Equal(1, _flushCount);
    }

    [Fact]
    public async Task Batches_appended_during_a_flush_share_the_next_flush()
    {
        var waiting = new List<Task>();
        await _flush.FlushThroughAsync(_flush.RecordAppend(), () =>
        {
            for (var i = 0; i < 100; i++)
                waiting.Add(_flush.FlushThroughAsync(_flush.RecordAppend(), CountFlush));
            Assert.DoesNotContain(waiting, task => task.IsCompleted);
        });

        await Task.WhenAll(waiting);

        Assert.Equal(1, _flushCount);
    }

    [Fact]
    public async Task Batches_waiting_behind_a_failed_flush_also_fail()
    {
        var (first, second) = (_flush.RecordAppend(), _flush.RecordAppend());
        await Assert.ThrowsAsync<IOException>(() =>
            _flush.FlushThroughAsync(first, () => throw new IOException("the disk is gone"))
        );

        await Assert.ThrowsAsync<IOException>(() => _flush.FlushThroughAsync(second, CountFlush));

        Assert.Equal(0, _flushCount);
    }

    [Fact]
    public async Task Replacement_always_runs_and_covers_every_batch()
    {
        var batch = _flush.RecordAppend();

        await _flush.ReplaceAsync(CountFlush);
        await _flush.ReplaceAsync(CountFlush);
        await _flush.FlushThroughAsync(batch, CountFlush);

        Assert.Equal(2, _flushCount);
    }

    public void Dispose() => _flush.Dispose();

    private void CountFlush() => _flushCount++;
}

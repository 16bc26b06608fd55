using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Unit.Clients.Kubernetes;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Reconciler.Loop;

public sealed class WakeUpSignalTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private readonly FakeTimeProvider _time = new();
    private readonly WakeUpSignal _signal;

    public WakeUpSignalTests() => _signal = new WakeUpSignal(_time);

    [Fact]
    public async Task Signal_before_the_wait_is_not_lost()
    {
        _signal.Signal();

        Assert.True(await _signal.WaitAsync(Minute, CancellationToken.None));
    }

    [Fact]
    public async Task Signal_completes_a_pending_wait()
    {
        var wait = _signal.WaitAsync(Minute, CancellationToken.None);
        Assert.False(wait.IsCompleted);

        _signal.Signal();

        Assert.True(await wait);
    }

    [Fact]
    public async Task Multiple_signals_are_coalesced()
    {
        _signal.Signal();
        _signal.Signal();
        await _signal.WaitAsync(Minute, CancellationToken.None);

        var second = _signal.WaitAsync(Minute, CancellationToken.None);
        _time.Advance(Minute);

        Assert.False(await second);
    }

    /// <summary>A caller that waits until a deadline would otherwise spin during the last millisecond.</summary>
    [Fact]
    public async Task Timeout_below_a_millisecond_still_waits()
    {
        var wait = _signal.WaitAsync(TimeSpan.FromMilliseconds(0.4), CancellationToken.None);
        Assert.False(wait.IsCompleted);

        _time.Advance(TimeSpan.FromMilliseconds(1));

        Assert.False(await wait);
    }

    [Fact]
    public async Task Wait_completes_at_the_timeout_and_not_earlier()
    {
        var wait = _signal.WaitAsync(Minute, CancellationToken.None);
        _time.Advance(Minute - TimeSpan.FromSeconds(1));
        Assert.False(wait.IsCompleted);

        _time.Advance(TimeSpan.FromSeconds(1));

        Assert.False(await wait);
    }

    [Fact]
    public async Task Signal_after_a_timeout_completes_the_next_wait()
    {
        var wait = _signal.WaitAsync(Minute, CancellationToken.None);
        _time.Advance(Minute);
        _signal.Signal();

        Assert.False(await wait);
        Assert.True(await _signal.WaitAsync(Minute, CancellationToken.None));
    }

    /// <summary>Without Git webhooks, polling can continue for months without a single signal.</summary>
    [Fact]
    public void Timed_out_waits_do_not_leak_continuations()
    {
        using var thread = new ManualSynchronizationContext();
        foreach (var _ in Enumerable.Range(0, 10))
        {
            var wait = _signal.WaitAsync(Minute, CancellationToken.None);
            _time.Advance(Minute);
            thread.Drain();
            Assert.True(wait.IsCompleted);
        }

        _signal.Signal();

        Assert.Equal(1, thread.PendingCount);
    }

    [Fact]
    public async Task Wait_can_be_canceled()
    {
        using var cancellation = new CancellationTokenSource();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(async () =>
        {
            var wait = _signal.WaitAsync(Minute, cancellation.Token);
            await cancellation.CancelAsync();
            await wait;
        });
    }
}

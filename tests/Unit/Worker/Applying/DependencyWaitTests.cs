using GitOpsKafka.Clients.Bus.Delivering;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

/// <summary>Eight changes already wait for a Kafka cluster that is down.</summary>
public sealed class DependencyWaitTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);
    private static readonly ServerApiException Failure = new(isRejection: false, "connection refused");
    private static readonly StepResult.Requeue Unreachable = new("KafkaUnreachable", Failure.Message);

    private readonly FakeTimeProvider _time = new();
    private readonly WorkerAssignment _share = new();
    private readonly DependencyOutage _outage;

    public DependencyWaitTests()
    {
        _outage = new DependencyOutage(_time, Timeout, _share);
        for (var change = 0; change < 8; change++)
            Assert.True(_outage.TryBeginLongWait());
        _outage.RecordFailure(timedOut: null, isStarting: false);
    }

    [Fact]
    public async Task Further_changes_share_one_timeout()
    {
        _time.Advance(Timeout);
        Assert.True(await WaitsAsync());

        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.False(await WaitsAsync());

        _outage.EndLongWait();
        Assert.True(await WaitsAsync());
    }

    [Fact]
    public async Task Success_resets_the_shared_timeout()
    {
        _time.Advance(Timeout + TimeSpan.FromSeconds(1));
        using var succeeding = Start();

        await succeeding.CallAsync(() => Task.FromResult(true));

        Assert.True(await WaitsAsync());
    }

    [Fact]
    public async Task Further_changes_fail_early_when_they_keep_the_worker_from_reading_events()
    {
        _time.Advance(TimeSpan.FromSeconds(11));
        Assert.True(await WaitsAsync());

        _share.IsBacklogged = true;

        Assert.False(await WaitsAsync());
    }

    [Fact]
    public async Task Further_changes_skip_a_call_that_would_time_out()
    {
        _time.Advance(Timeout);
        using var slow = Start();
        await Assert.ThrowsAsync<ServerApiException>(() =>
            slow.CallAsync<bool>(() =>
            {
                _time.Advance(TimeSpan.FromSeconds(5));
                throw Failure;
            })
        );
        Assert.False(await slow.WaitAsync(Unreachable, Failure, dependency: null, default));
        using var next = Start();

        var skipped = await Assert.ThrowsAsync<ServerApiException>(() => next.CallAsync(() => Task.FromResult(true)));

        Assert.StartsWith("not attempted", skipped.Message, StringComparison.Ordinal);
    }

    private async Task<bool> WaitsAsync()
    {
        using var wait = Start();
        return await wait.WaitAsync(Unreachable, Failure, dependency: null, default);
    }

    private DependencyWait Start() =>
        new(new ProgressDeadline(_time, Timeout, () => 0, (_, _) => Task.CompletedTask), _outage, _time, _ =>
            Task.CompletedTask
        );
}

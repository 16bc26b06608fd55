using System.Diagnostics.Metrics;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Tests.Support.Git;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Clients.Hosting;

public sealed class LoopSupervisorTests : IDisposable
{
    private readonly FakeTimeProvider _clock = new();
    private readonly MemoryLog<LoopSupervisor> _log = new();
    private readonly ServiceProvider _services = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private readonly MetricRecorder _metrics;
    private readonly LoopSupervisor _supervisor;

    public LoopSupervisorTests()
    {
        var meters = _services.GetRequiredService<IMeterFactory>();
        _metrics = new MetricRecorder(meters);
        _supervisor = new LoopSupervisor(meters, _clock, _log);
    }

    public void Dispose()
    {
        _metrics.Dispose();
        _services.Dispose();
    }

    [Fact]
    public async Task Failed_loop_is_restarted_and_runs_until_it_is_stopped()
    {
        using var stop = new CancellationTokenSource();
        var restarted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var runs = 0;

        var running = _supervisor.RunAsync("QuorumLoop", RunAsync, stop.Token);
        Assert.Equal(1, runs);
        _clock.Advance(TimeSpan.FromSeconds(5));
        await restarted.Task;
        await stop.CancelAsync();
        await running;

        Assert.Equal((2, 1.0), (runs, _metrics.Total));
        Assert.Contains("QuorumLoop failed unexpectedly", Assert.Single(_log.Lines), StringComparison.Ordinal);

        async Task RunAsync(CancellationToken cancellationToken)
        {
            if (++runs == 1)
                throw new InvalidOperationException("kafkaclusters was not observed");
            restarted.SetResult();
            await Task.Delay(Timeout.Infinite, cancellationToken);
        }
    }

    [Fact]
    public void Every_failure_is_counted_but_each_reason_is_logged_once_an_hour()
    {
        ReportFailure("kafkaclusters was not observed");
        ReportFailure("kafkaclusters was not observed");
        Assert.Single(_log.Lines);

        ReportFailure("the spool is full");
        Assert.Equal(2, _log.Lines.Count);

        _clock.Advance(TimeSpan.FromHours(1));
        ReportFailure("the spool is full");
        Assert.Equal(3, _log.Lines.Count);
        Assert.Equal(4, _metrics.Total);
    }

    private void ReportFailure(string reason) =>
        _supervisor.ReportFailure("QuorumLoop", new InvalidOperationException(reason));
}

using GitOpsKafka.Tests.Support.Faults;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>
/// Restarts a process whenever it exits, as Kubernetes does. An incarnation shares no state with earlier ones.
/// </summary>
internal sealed class ProcessSupervisor(
    string name,
    SimulationEnvironment environment,
    Random random,
    Func<ProcessIncarnation, CancellationToken, Task> runProcess
)
{
    private ProcessIncarnation? _incarnation;
    private CancellationTokenSource? _stop;

    /// <summary>The time before a restart; null for a random time of up to 21 seconds.</summary>
    public TimeSpan? RestartDelay { get; init; }

    public bool IsRunning => _incarnation is { HasCrashed: false };

    /// <summary>Kills the current incarnation immediately, so that it has no further effects.</summary>
    public void Kill()
    {
        if (_incarnation is not { HasCrashed: false } incarnation)
            return;
        environment.Trace.Add($"kill {name}");
        environment.Recorder.Increment("kills");
        incarnation.Crash();
    }

    /// <summary>Requests a graceful shutdown, as before an upgrade of the process.</summary>
    public void Stop()
    {
        environment.Trace.Add($"stop {name}");
        environment.Recorder.Increment("restarts");
        _stop?.Cancel();
    }

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        for (var number = 1; !cancellationToken.IsCancellationRequested; number++)
        {
            await RunIncarnationAsync($"{name}-{number}", cancellationToken);
            if (!cancellationToken.IsCancellationRequested)
                await Task.Delay(
                    RestartDelay ?? TimeSpan.FromSeconds(1 + (random.NextDouble() * 20)),
                    environment.Clock,
                    CancellationToken.None
                );
        }
    }

    private async Task RunIncarnationAsync(string incarnationName, CancellationToken cancellationToken)
    {
        using var stop = _stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var incarnation = _incarnation = new ProcessIncarnation(incarnationName, _ =>
        {
            environment.Recorder.Increment("crashes");
            stop.Cancel();
        });
        environment.Trace.Add($"start {incarnationName}");
        try
        {
            await runProcess(incarnation, stop.Token);
        }
        catch (Exception) when (incarnation.HasCrashed || stop.IsCancellationRequested)
        {
            // A process that was killed or stopped may throw anything.
        }
        catch (Exception failure)
        {
            environment.Recorder.RecordViolation($"{incarnationName} exited unexpectedly: {failure}");
        }

        environment.Trace.Add($"end {incarnationName}");
        (_incarnation, _stop) = (null, null);
    }
}

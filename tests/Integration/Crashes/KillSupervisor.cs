using System.Diagnostics;

namespace GitOpsKafka.Tests.Integration.Crashes;

/// <summary>
/// Acts as the kubelet for a process that kills itself at one write after another. It immediately restarts the process
/// with the next kill point. After the last kill point, it starts a process that keeps running.
/// </summary>
internal sealed class KillSupervisor : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly Func<string?, ProductProcess> _createProcess;
    private readonly List<RecordedKill> _kills = [];
    private readonly Task _loop;

    /// <summary>Starts the first process.</summary>
    /// <param name="createProcess">Creates a process that kills itself at the given point.</param>
    public KillSupervisor(Func<string?, ProductProcess> createProcess, IEnumerable<string> killAt)
    {
        _createProcess = createProcess;
        PlannedKillPoints = [.. killAt];
        _loop = Task.Run(RunAsync);
    }

    public IReadOnlyList<string> PlannedKillPoints { get; }

    /// <summary>The kills that have happened, in order.</summary>
    public IReadOnlyList<RecordedKill> Kills
    {
        get
        {
            lock (_kills)
                return [.. _kills];
        }
    }

    public bool IsComplete => Kills.Count == PlannedKillPoints.Count;

    /// <summary>The exception that ended the restart loop because a process exited unexpectedly, or null.</summary>
    public Exception? Failure => _loop.Exception?.InnerException;

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _loop.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    private async Task RunAsync()
    {
        foreach (var killAt in PlannedKillPoints)
        {
            if (!await RunProcessAsync(killAt))
                return;
        }

        await RunProcessAsync(null);
    }

    /// <summary>Runs one process until it is killed.</summary>
    /// <returns>False if the supervisor has been disposed.</returns>
    private async Task<bool> RunProcessAsync(string? killAt)
    {
        var started = Stopwatch.GetTimestamp();
        var process = _createProcess(killAt);
        process.Start();
        while (process.IsRunning && !_stop.IsCancellationRequested)
            await Task.Delay(20);
        if (_stop.IsCancellationRequested)
            return false;
        var killLine = process
            .Log.Split('\n')
            .LastOrDefault(line => line.StartsWith("killed ", StringComparison.Ordinal))
            ?? throw new InvalidOperationException(
                $"{process.Name} exited unexpectedly; its kill point was: {killAt ?? "none"}\n{process.Log}"
            );
        lock (_kills)
            _kills.Add(new RecordedKill(killAt!, killLine["killed ".Length..], Stopwatch.GetElapsedTime(started)));
        return true;
    }
}

/// <summary>A kill of a process.</summary>
/// <param name="KillPoint">The requested kill point, such as <c>apply 3 after</c>.</param>
/// <param name="Location">
/// The write at which the process was killed, such as <c>after apply StatefulSet/streaming/orders-brokers</c>.
/// </param>
/// <param name="Lifetime">The time from the start of the process to the kill.</param>
internal sealed record RecordedKill(string KillPoint, string Location, TimeSpan Lifetime);

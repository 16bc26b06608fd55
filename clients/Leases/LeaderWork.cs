namespace GitOpsKafka.Clients.Leases;

/// <summary>
/// Runs the work of a leader until a deadline that each renewal extends. A timer cancels the work, so a request that
/// hangs cannot delay the cancellation. Not thread-safe.
/// </summary>
internal sealed class LeaderWork(Func<CancellationToken, Task> lead, TimeProvider time) : IDisposable
{
    private CancellationTokenSource? _deadline;
    private Task _running = Task.CompletedTask;

    /// <summary>Starts the work or extends its deadline, unless no time is left. Rethrows a failure of the work.</summary>
    /// <param name="timeLeft">Called after the wait for work that is past its deadline.</param>
    /// <returns>Whether the work was stopped since the last call because its deadline had passed.</returns>
    public async Task<bool> RunForAsync(Func<TimeSpan> timeLeft)
    {
        var hasExpired = _deadline is { IsCancellationRequested: true };
        if (hasExpired || _running.IsCompleted)
            await StopAsync();

        var left = timeLeft();
        if (left <= TimeSpan.Zero)
            return hasExpired;
        if (_deadline is null)
        {
            _deadline = new CancellationTokenSource(left, time);
            _running = lead(_deadline.Token);
        }
        else
        {
            _deadline.CancelAfter(left);
        }

        return hasExpired;
    }

    /// <summary>Cancels the work and waits for it. Rethrows a failure of the work.</summary>
    public async Task StopAsync()
    {
        using var deadline = _deadline;
        var running = _running;
        Cancel();
        _deadline = null;
        _running = Task.CompletedTask;
        try
        {
            await running;
        }
        catch (OperationCanceledException)
        {
            // The work ended as requested.
        }
    }

    public void Dispose() => _deadline?.Dispose();

    private void Cancel() => _deadline?.Cancel();
}

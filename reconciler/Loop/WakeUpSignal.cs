using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Wakes a loop before its interval ends. Signals coalesce: any number of signals before or during a wait cause one
/// wake-up, and none is lost. Any thread may signal, but only one consumer may wait.
/// </summary>
public sealed class WakeUpSignal(TimeProvider time)
{
    private readonly ChangeSignal _signal = new();
    private long _consumedVersion;
    private Task? _pendingWait;

    public void Signal() => _signal.Raise();

    /// <summary>Waits for a signal and consumes it, or waits until the timeout expires.</summary>
    /// <returns>True after a signal; false after the timeout.</returns>
    public async Task<bool> WaitAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        // All waits share one task until a signal arrives. Otherwise, each poll without a signal would leak a task.
        _pendingWait ??= _signal.WaitAsync(_consumedVersion, CancellationToken.None);
        // Timers drop fractions of a millisecond, so a caller that waits until a deadline would spin just before it.
        var roundedUp = TimeSpan.FromMilliseconds(Math.Ceiling(timeout.TotalMilliseconds));
        try
        {
            await _pendingWait.WaitAsync(roundedUp, time, cancellationToken);
        }
        catch (TimeoutException)
        {
            // A signal that arrives at this moment is kept, so the next wait returns immediately.
            return false;
        }

        _pendingWait = null;
        _consumedVersion = _signal.Version;
        return true;
    }
}

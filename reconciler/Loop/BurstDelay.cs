namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Decides how long a pass waits after a change in Kubernetes. A single change waits for the minimum. While workers
/// apply a large commit, the delay doubles up to one second, so that one pass covers hundreds of their writes. A new
/// revision triggers a pass without this delay. Not thread-safe.
/// </summary>
internal sealed class BurstDelay(TimeSpan minimum)
{
    /// <summary>The number of changes per second from which they count as a burst.</summary>
    private const double BurstRate = 20;

    /// <summary>Applying one resource writes a few objects in quick succession, which is not a burst.</summary>
    private const int MinBurstChanges = 8;

    private static readonly TimeSpan Maximum = TimeSpan.FromSeconds(1);

    private readonly TimeSpan _minimum = minimum;
    private TimeSpan _delay = minimum;

    /// <summary>The number of changes since their rate was last below <see cref="BurstRate"/>.</summary>
    private long _consecutiveChanges;

    /// <summary>Returns the delay for the next pass.</summary>
    /// <param name="changes">The number of changes since the previous call.</param>
    /// <param name="elapsed">The time since the previous call.</param>
    public TimeSpan Next(long changes, TimeSpan elapsed)
    {
        var isFast = changes >= BurstRate * elapsed.TotalSeconds;
        _consecutiveChanges = isFast ? _consecutiveChanges + changes : 0;
        if (_consecutiveChanges < MinBurstChanges)
            _delay = _minimum;
        else
            _delay = _delay * 2 < Maximum ? _delay * 2 : Maximum;
        return _delay;
    }
}

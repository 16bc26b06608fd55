namespace GitOpsKafka.Adapters.Kubernetes;

/// <summary>
/// Exponential backoff that starts at 0.2 s and doubles up to 20 s. It adds up to 50% of jitter, so that processes do
/// not retry in lockstep, and therefore waits at most 30 s. Not thread-safe.
/// </summary>
internal sealed class Backoff(Random random)
{
    private const double InitialDelaySeconds = 0.2;
    private const double MaxBaseDelaySeconds = 20;

    private int _failures;

    public int Failures => _failures;

    public void Reset() => _failures = 0;

    public TimeSpan NextDelay()
    {
        var baseDelay = Math.Min(MaxBaseDelaySeconds, InitialDelaySeconds * Math.Pow(2, Math.Min(_failures++, 16)));
        return TimeSpan.FromSeconds(baseDelay * (1 + (random.NextDouble() / 2)));
    }
}

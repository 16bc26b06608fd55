namespace GitOpsKafka.Tests.EndToEnd.Chaos.Observation;

/// <summary>The successful polls of one kind, oldest first. Thread-safe for one writer.</summary>
internal sealed class SampleHistory<T>
    where T : class
{
    private volatile ImmutableList<Sample<T>> _samples = [];

    public IReadOnlyList<Sample<T>> All => _samples;

    public void Add(DateTimeOffset time, T value) => _samples = _samples.Add(new Sample<T>(time, value));

    /// <summary>Returns the latest value, or null if no poll has begun since the given time and succeeded.</summary>
    public T? FindLatestSince(DateTimeOffset time) =>
        _samples is [.., var last] && last.Time >= time ? last.Value : null;
}

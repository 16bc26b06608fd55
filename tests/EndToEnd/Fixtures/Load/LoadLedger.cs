using System.Diagnostics;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures.Load;

/// <summary>
/// Records the acknowledgments that the producers of a load received, and the errors of all its clients. Thread-safe.
/// </summary>
internal sealed class LoadLedger
{
    private readonly long _started = Stopwatch.GetTimestamp();
    private readonly ConcurrentDictionary<string, int> _acknowledged = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, long> _lastAcknowledgedAt = new(StringComparer.Ordinal);
    private readonly ConcurrentQueue<string> _errors = new();
    private readonly Lock _gate = new();

    /// <summary>The longest time between two consecutive acknowledgments of one producer.</summary>
    public TimeSpan LongestStall { get; private set; }

    public ICollection<string> Acknowledged => _acknowledged.Keys;

    public IReadOnlyList<string> Errors => [.. _errors];

    /// <summary>Marks records as acknowledged.</summary>
    /// <param name="producer">The name of the producer that wrote the records.</param>
    public void Acknowledge(string producer, params IEnumerable<string> records)
    {
        foreach (var record in records)
            _acknowledged[record] = 0;
        var now = Stopwatch.GetTimestamp();
        var stall = Stopwatch.GetElapsedTime(_lastAcknowledgedAt.GetValueOrDefault(producer, now), now);
        _lastAcknowledgedAt[producer] = now;
        lock (_gate)
            LongestStall = stall > LongestStall ? stall : LongestStall;
    }

    public void RecordError(string client, Exception failure) =>
        _errors.Enqueue(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{Stopwatch.GetElapsedTime(_started).TotalSeconds:0.0} s, {client}: {failure.Message}"
            )
        );
}

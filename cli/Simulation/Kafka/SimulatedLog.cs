namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>The newest canary records of one partition. Guarded by the cluster's lock.</summary>
internal sealed class SimulatedLog
{
    /// <summary>Simulates retention. When the log has twice this many records, it deletes the older half.</summary>
    private const int RetainedRecords = 300;

    private readonly List<string> _values = [];

    public long StartOffset { get; private set; }

    public long EndOffset => StartOffset + _values.Count;

    /// <returns>The offset of the record.</returns>
    public long Append(string value)
    {
        if (_values.Count == 2 * RetainedRecords)
        {
            _values.RemoveRange(0, RetainedRecords);
            StartOffset += RetainedRecords;
        }

        _values.Add(value);
        return EndOffset - 1;
    }

    /// <summary>Returns the values by offset, starting at an offset within the log.</summary>
    public ImmutableDictionary<long, string> ReadFrom(long offset) =>
        _values
            .Skip((int)(offset - StartOffset))
            .Select((value, index) => KeyValuePair.Create(offset + index, value))
            .ToImmutableDictionary();

    /// <summary>Removes at most the given number of records from the end.</summary>
    public void Truncate(int records)
    {
        var count = Math.Min(records, _values.Count);
        _values.RemoveRange(_values.Count - count, count);
    }
}

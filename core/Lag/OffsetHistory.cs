using System.Runtime.InteropServices;

namespace GitOpsKafka.Core.Lag;

/// <summary>
/// The end offsets of one partition over time, from which the age of a record is estimated. It always has at least one
/// sample. Not thread-safe.
/// </summary>
public sealed class OffsetHistory(DateTimeOffset time, long end)
{
    /// <summary>With this many samples, neighbors are about a fifth of their age apart over a week.</summary>
    public const int MaxSamples = 64;

    /// <summary>The samples, oldest first. Neither the times nor the offsets decrease.</summary>
    private readonly List<Sample> _samples = [new(time, end)];

    public int Count => _samples.Count;

    /// <summary>The time of the oldest sample.</summary>
    public DateTimeOffset Since => _samples[0].Time;

    /// <summary>Returns whether the record at an offset was written after the oldest sample.</summary>
    public bool Covers(long offset) => offset >= _samples[0].End;

    /// <summary>Records the current end offset.</summary>
    public void Add(DateTimeOffset now, long currentEnd)
    {
        // The topic was recreated, its log was truncated, or the clock was set back.
        if (currentEnd < _samples[^1].End || now < _samples[^1].Time)
            _samples.Clear();

        // The first and the last sample of an idle period describe all of it.
        if (_samples is [.., var first, var last] && first.End == currentEnd && last.End == currentEnd)
            _samples.RemoveAt(_samples.Count - 1);
        _samples.Add(new Sample(now, currentEnd));
        while (_samples.Count > MaxSamples)
            _samples.RemoveAt(LeastUsefulSample(now));
    }

    /// <summary>Extends the history backward with the result of a search by timestamp.</summary>
    /// <param name="searched">The time that was searched for. It must be before <see cref="Since"/>.</param>
    /// <param name="found">The first record at or after that time, or null if there is none.</param>
    public void Prepend(DateTimeOffset searched, TimedOffset? found)
    {
        var oldest = _samples[0];
        if (found is null || found.Offset >= oldest.End)
        {
            _samples.Insert(0, oldest with { Time = searched });
            return;
        }

        // Producers set the timestamps, so they can be out of order or in the future.
        var written = found.Timestamp < oldest.Time ? found.Timestamp : oldest.Time;
        _samples.InsertRange(0, [new Sample(searched, found.Offset), new Sample(written, found.Offset + 1)]);
    }

    /// <summary>Removes the samples that are not needed for this offset or for any later one.</summary>
    public void DiscardBefore(long offset)
    {
        var needed = _samples.FindLastIndex(sample => sample.End <= offset);
        if (needed > 0)
            _samples.RemoveRange(0, needed);
    }

    /// <summary>
    /// Estimates how old the record at an offset was at the time of the newest sample, by linear interpolation. For a
    /// record from before the history, it returns the age of the oldest sample, which is a lower bound. It does not
    /// extrapolate, because a low write rate would turn a small backlog into weeks.
    /// </summary>
    /// <returns>Zero if the record has not been written.</returns>
    public TimeSpan AgeOf(long offset)
    {
        var now = _samples[^1].Time;
        var index = _samples.FindIndex(sample => sample.End > offset);
        if (index < 0)
            return TimeSpan.Zero;
        if (index == 0)
            return now - Since;

        var before = _samples[index - 1];
        var after = _samples[index];
        var share = (double)(offset + 1 - before.End) / (after.End - before.End);
        return now - (before.Time + ((after.Time - before.Time) * share));
    }

    /// <summary>Finds the inner sample whose removal leaves the shortest gap, relative to the age of the gap.</summary>
    private int LeastUsefulSample(DateTimeOffset now) =>
        Enumerable
            .Range(1, _samples.Count - 2)
            .MinBy(index =>
            {
                var gap = _samples[index + 1].Time - _samples[index - 1].Time;
                return gap.TotalSeconds / Math.Max((now - _samples[index - 1].Time).TotalSeconds, 1);
            });

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Sample(DateTimeOffset Time, long End);
}

namespace GitOpsKafka.Core.Sla;

/// <summary>
/// Converts a history to and from text. Each line is a bucket: its start in Unix seconds, its length in seconds, the
/// failed probes, the lost records, and then <c>MILLISECONDS:COUNT</c> for each latency bucket, such as <c>1798375750
/// 10 1 0 8:25 10:4</c>. Pure.
/// </summary>
public static class SlaHistoryText
{
    private const int FixedFields = 4;

    private const int MaxBucketSeconds = 86_400;

    /// <summary>Exceeds every real value, and keeps times within the calendar and sums from overflowing.</summary>
    private const long MaxNumber = 100_000_000_000;

    public static string Write(SlaHistory history)
    {
        var text = new StringBuilder();
        foreach (var (start, length, totals) in history.Buckets)
        {
            text.Append(
                CultureInfo.InvariantCulture,
                $"{start.ToUnixTimeSeconds()} {(long)length.TotalSeconds} {totals.Failed} {totals.Lost}"
            );
            foreach (var (boundMs, count) in totals.Latency.Buckets)
                text.Append(CultureInfo.InvariantCulture, $" {boundMs}:{count}");
            text.Append('\n');
        }

        return text.ToString();
    }

    /// <summary>Reads the valid lines. The period of an invalid line becomes unknown.</summary>
    /// <param name="invalidLines">The number of lines that were skipped.</param>
    public static SlaHistory Read(string text, out int invalidLines)
    {
        var lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var buckets = lines.Select(ReadBucket).OfType<SlaBucket>().ToList();
        invalidLines = lines.Length - buckets.Count;
        return SlaHistory.Of(buckets);
    }

    private static SlaBucket? ReadBucket(string line)
    {
        var fields = line.Split(' ');
        if (
            fields.Length < FixedFields
            || ReadNumber(fields[0]) is not { } start
            || ReadNumber(fields[1]) is not { } seconds
            || seconds is 0 or > MaxBucketSeconds
            || ReadNumber(fields[2]) is not { } failed
            || ReadNumber(fields[3]) is not { } lost
        )
            return null;

        var latency = LatencyHistogram.Empty;
        foreach (var field in fields.Skip(FixedFields))
        {
            if (
                field.Split(':') is not [var boundText, var countText]
                || ReadNumber(boundText) is not { } boundMs
                || ReadNumber(countText) is not { } count
            )
                return null;
            latency = latency.Add(LatencyHistogram.Of(TimeSpan.FromMilliseconds(boundMs), count));
        }

        return new SlaBucket(
            DateTimeOffset.FromUnixTimeSeconds(start),
            TimeSpan.FromSeconds(seconds),
            new ProbeTotals(failed, lost, latency)
        );
    }

    private static long? ReadNumber(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number <= MaxNumber
            ? number
            : null;
}

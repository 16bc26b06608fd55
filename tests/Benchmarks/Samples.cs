using System.Diagnostics;

namespace GitOpsKafka.Benchmarks;

/// <summary>The durations of a repeated operation in ascending order. Never empty. Immutable.</summary>
/// <param name="AllocatedBytes">The mean number of bytes that the whole process allocated per run.</param>
/// <param name="CpuMs">
/// The mean CPU time of the whole process per run. Unlike the durations, it does not grow when the machine is busy.
/// </param>
internal sealed record Samples(TimeSpan[] Times, double AllocatedBytes, double CpuMs)
{
    public double MedianMs => Percentile(0.50);

    public double P99Ms => Percentile(0.99);

    /// <summary>
    /// Wraps durations that were measured elsewhere, in any order. The allocated bytes and the CPU time are 0.
    /// </summary>
    public static Samples FromTimes(IEnumerable<TimeSpan> times) => new([.. times.Order()], 0, 0);

    /// <summary>Runs the operation <paramref name="count"/> times in sequence and measures each run.</summary>
    public static async Task<Samples> MeasureAsync(int count, Func<Task> action)
    {
        var times = new TimeSpan[count];
        // Collect earlier garbage now, so that the measurement includes only the collections that the operation causes.
        GC.Collect();
        var allocatedBefore = GC.GetTotalAllocatedBytes(precise: true);
        var cpuTimeBefore = Environment.CpuUsage.TotalTime;
        for (var i = 0; i < count; i++)
        {
            var started = Stopwatch.GetTimestamp();
            await action();
            times[i] = Stopwatch.GetElapsedTime(started);
        }

        var bytes = (GC.GetTotalAllocatedBytes(precise: true) - allocatedBefore) / (double)count;
        var cpuMs = (Environment.CpuUsage.TotalTime - cpuTimeBefore).TotalMilliseconds / count;
        Array.Sort(times);
        return new Samples(times, bytes, cpuMs);
    }

    public static Task<Samples> MeasureAsync(int count, Action action) => MeasureAsync(count, () =>
        {
            action();
            return Task.CompletedTask;
        });

    /// <summary>Returns a percentile in milliseconds, using the nearest-rank method.</summary>
    private double Percentile(double quantile) =>
        Times[Math.Max(0, (int)Math.Ceiling(quantile * Times.Length) - 1)].TotalMilliseconds;
}

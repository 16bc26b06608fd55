using System.Globalization;

namespace GitOpsKafka.Benchmarks;

/// <summary>
/// Reads the steal time, during which a virtual machine's CPUs had work but the host ran something else. It is the
/// eighth value in <c>/proc/stat</c>; see proc_stat(5).
/// </summary>
internal static class StealTime
{
    private const string StatFile = "/proc/stat";

    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(10);

    /// <summary>Returns the total for all CPUs since boot, or zero if the system does not report it.</summary>
    public static TimeSpan ReadTotal() =>
        File.Exists(StatFile)
            ? Tick
                * long.Parse(
                    File.ReadLines(StatFile).First().Split(' ', StringSplitOptions.RemoveEmptyEntries)[8],
                    CultureInfo.InvariantCulture
                )
            : TimeSpan.Zero;
}

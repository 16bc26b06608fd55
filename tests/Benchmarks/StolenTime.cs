using System.Globalization;

namespace GitOpsKafka.Benchmarks;

/// <summary>How long the processors of a virtual machine had work and the host ran something else: the eighth figure of <c>/proc/stat</c>, see proc_stat(5).</summary>
internal static class StolenTime
{
    private const string Statistics = "/proc/stat";

    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(10);

    /// <summary>Of all processors together, since the machine started; zero where the system does not tell.</summary>
    public static TimeSpan SoFar() => File.Exists(Statistics)
        ? Tick * long.Parse(File.ReadLines(Statistics).First().Split(' ', StringSplitOptions.RemoveEmptyEntries)[8], CultureInfo.InvariantCulture)
        : TimeSpan.Zero;
}

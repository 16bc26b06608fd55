using System.Diagnostics;

namespace GitOpsKafka.Benchmarks;

/// <summary>Reads the CPU time and the memory of a running process.</summary>
internal sealed class ProcessFigures(ChildProcess child)
{
    public string Name => child.Name;

    public TimeSpan CpuTime => Read(process => process.TotalProcessorTime);

    public double PeakMemoryMiB => Read(process => process.PeakWorkingSet64) / (1024.0 * 1024);

    /// <summary>The resident memory, with each shared page divided among the processes that map it.</summary>
    public double ProportionalMemoryMiB
    {
        get
        {
            var line = File.ReadLines($"/proc/{child.Id}/smaps_rollup")
                .First(line => line.StartsWith("Pss:", StringComparison.Ordinal));
            return double.Parse(line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[1]) / 1024;
        }
    }

    /// <summary>Returns the environment with the heap limit that .NET derives from a container's limit.</summary>
    public static Dictionary<string, string?> EnvironmentFor(long memoryLimitMiB) =>
        new() { ["DOTNET_GCHeapHardLimit"] = $"0x{memoryLimitMiB * 1024 * 1024 * 3 / 4:X}" };

    private T Read<T>(Func<Process, T> figure)
    {
        using var process = Process.GetProcessById(child.Id);
        return figure(process);
    }
}

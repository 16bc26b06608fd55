using System.Diagnostics;

namespace GitOpsKafka.Cli.Run.Commands;

/// <summary>Identifies a process of <c>gitopskafka run</c> as <c>HOST/PID</c>.</summary>
internal static class RunProcess
{
    private static readonly string HostPrefix = $"{Environment.MachineName}/";

    public static string Current { get; } = HostPrefix + Environment.ProcessId.ToString(CultureInfo.InvariantCulture);

    /// <summary>Returns whether the process is known to have exited, which is unknown for another machine.</summary>
    public static bool HasExited(string identity)
    {
        if (
            !identity.StartsWith(HostPrefix, StringComparison.Ordinal)
            || !int.TryParse(identity.AsSpan(HostPrefix.Length), CultureInfo.InvariantCulture, out var id)
        )
            return false;
        if (id <= 0 || !Process.TryGetProcessById(id, out var process))
            return true;
        process.Dispose();
        return false;
    }
}

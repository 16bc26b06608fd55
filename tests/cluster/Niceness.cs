using System.Globalization;
using System.Runtime.InteropServices;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// How readily a process leaves the processors to others. Linux shares them out by session first, and each <see cref="ChildProcess"/> has its own: nice(1)
/// would not count. Source: sched(7), "The autogroup feature".
/// </summary>
public static partial class Niceness
{
    public const int Usual = 0;
    public const int Most = 19;

    /// <summary>EAGAIN: all but root may set one in a tenth of a second.</summary>
    private const int TooSoon = 11;

    /// <summary>Does nothing where Linux has no such groups.</summary>
    /// <exception cref="ChildProcessException">The process has ended.</exception>
    public static Task SetAsync(ChildProcess process, int niceness) =>
        process.UntilAsync(_ => Task.FromResult(TrySet(process.Id, niceness)), TimeSpan.FromSeconds(20), CancellationToken.None);

    private static bool TrySet(int processId, int niceness)
    {
        // Until it has its session, the group is that of the tests.
        if (GetSession(processId) != processId)
        {
            return false;
        }

        var group = string.Create(CultureInfo.InvariantCulture, $"/proc/{processId}/autogroup");
        try
        {
            if (File.Exists(group))
            {
                File.WriteAllText(group, niceness.ToString(CultureInfo.InvariantCulture));
            }

            return true;
        }
        catch (IOException failure) when (failure.HResult == TooSoon)
        {
            return false;
        }
    }

    [LibraryImport("libc", EntryPoint = "getsid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static partial int GetSession(int processId);
}

using System.Globalization;
using System.Runtime.InteropServices;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// Sets the CPU scheduling priority of a child process. Linux divides CPU time between sessions first, and each
/// <see cref="ChildProcess"/> has its own session, so nice(1) would have no effect. See sched(7), "The autogroup
/// feature".
/// </summary>
public static partial class Niceness
{
    public const int Default = 0;
    public const int Max = 19;

    /// <summary>EAGAIN. Users other than root may set an autogroup's niceness only once every 100 ms.</summary>
    private const int RateLimitedErrno = 11;

    /// <summary>Sets the niceness of the process's autogroup. Does nothing if the kernel has no autogroups.</summary>
    /// <exception cref="ChildProcessException">The process has exited.</exception>
    public static Task SetAsync(ChildProcess process, int niceness) =>
        process.WaitUntilAsync(
            _ => Task.FromResult(TrySet(process.Id, niceness)),
            TimeSpan.FromSeconds(20),
            CancellationToken.None
        );

    private static bool TrySet(int processId, int niceness)
    {
        // Until the process has its own session, it shares the autogroup of the tests.
        if (GetSession(processId) != processId)
        {
            return false;
        }

        var autogroupFile = string.Create(CultureInfo.InvariantCulture, $"/proc/{processId}/autogroup");
        try
        {
            if (File.Exists(autogroupFile))
            {
                File.WriteAllText(autogroupFile, niceness.ToString(CultureInfo.InvariantCulture));
            }

            return true;
        }
        catch (IOException exception) when (exception.HResult == RateLimitedErrno)
        {
            return false;
        }
    }

    [LibraryImport("libc", EntryPoint = "getsid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static partial int GetSession(int processId);
}

using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// A server process of the test harness. It runs in its own process group and writes its output to a file. Disposing it
/// kills the process and its children, and the kernel kills the process if the test host dies. Thread-safe.
/// </summary>
public sealed partial class ChildProcess : IAsyncDisposable
{
    private const int SigTerm = 15;
    private const int SigKill = 9;
    private const int SigCont = 18;
    private const int SigStop = 19;
    private static readonly TimeSpan ReapTimeout = TimeSpan.FromSeconds(20);

    private readonly Process _process;

    private ChildProcess(string name, string logFile, Process process)
    {
        Name = name;
        LogFile = logFile;
        _process = process;
        Exited = process.WaitForExitAsync(CancellationToken.None);
    }

    /// <summary>The name of the process in error messages.</summary>
    public string Name { get; }

    /// <summary>
    /// The file with standard output and standard error. Every start with the same file name appends to it.
    /// </summary>
    public string LogFile { get; }

    /// <summary>The process id, which is also the id of the process group.</summary>
    public int Id => _process.Id;

    /// <summary>Whether the process has exited.</summary>
    public bool HasExited => _process.HasExited;

    /// <summary>The exit code. The process must have exited.</summary>
    public int ExitCode => _process.ExitCode;

    /// <summary>Completes when the process exits.</summary>
    public Task Exited { get; }

    /// <summary>
    /// Starts a process. A null value in <paramref name="environment"/> removes the inherited variable.
    /// </summary>
    public static ChildProcess Start(
        string name,
        string program,
        IEnumerable<string> arguments,
        string logFile,
        IReadOnlyDictionary<string, string?>? environment = null
    )
    {
        // The wrappers create a new session (and so a new group), set the parent-death signal and redirect the output.
        // Each one calls exec, so all four programs share one process id.
        var info = new ProcessStartInfo("setsid") { UseShellExecute = false };
        string[] wrapperArguments =
        [
            "setpriv",
            "--pdeathsig",
            "KILL",
            "--",
            "sh",
            "-c",
            "log=$1; shift; exec \"$@\" >> \"$log\" 2>&1 < /dev/null",
            "sh",
            logFile,
        ];
        foreach (var argument in wrapperArguments.Append(program).Concat(arguments))
        {
            info.ArgumentList.Add(argument);
        }

        foreach (var (key, value) in environment ?? new Dictionary<string, string?>(StringComparer.Ordinal))
        {
            info.Environment[key] = value;
        }

        return new ChildProcess(name, logFile, ChildProcessStarter.Start(info));
    }

    /// <summary>
    /// Sends SIGTERM to the process, and SIGKILL to its group when it exits or <paramref name="gracePeriod"/> has
    /// elapsed.
    /// </summary>
    /// <returns>Whether the process exited within the grace period.</returns>
    public async Task<bool> StopAsync(TimeSpan gracePeriod, CancellationToken cancellationToken)
    {
        if (!HasExited)
        {
            _ = Kill(Id, SigTerm);
        }

        var exited = await ExitsWithinAsync(gracePeriod, cancellationToken);
        await KillAsync();
        return exited;
    }

    /// <summary>Sends SIGSTOP to the process. Its connections stay open, but it responds to nothing.</summary>
    public void Freeze() => _ = Kill(Id, SigStop);

    /// <summary>Sends SIGCONT to the process.</summary>
    public void Thaw() => _ = Kill(Id, SigCont);

    /// <summary>Sends SIGKILL to the whole process group and waits until the process has exited.</summary>
    public async Task KillAsync()
    {
        // Kill the group even if its leader has exited. Children may still run, and the group keeps its id while any
        // member is alive.
        _ = Kill(-Id, SigKill);
        if (!await ExitsWithinAsync(ReapTimeout, CancellationToken.None))
        {
            throw new InvalidOperationException(
                string.Create(CultureInfo.InvariantCulture, $"{Name} (pid {Id}) did not exit after SIGKILL.")
            );
        }
    }

    /// <summary>Waits until <paramref name="isReady"/> returns true.</summary>
    /// <exception cref="ChildProcessException">
    /// The process exited or the timeout elapsed. The message includes the end of its log.
    /// </exception>
    public async Task WaitUntilAsync(
        Func<CancellationToken, Task<bool>> isReady,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(isReady);
        var started = Stopwatch.GetTimestamp();
        while (!await isReady(cancellationToken))
        {
            if (HasExited)
            {
                throw new ChildProcessException(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"{Name} exited with code {_process.ExitCode} before it was ready.\n{ReadLogTail()}"
                    )
                );
            }

            if (Stopwatch.GetElapsedTime(started) > timeout)
            {
                throw new ChildProcessException(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"{Name} was not ready after {timeout.TotalSeconds:0} s.\n{ReadLogTail()}"
                    )
                );
            }

            // Poll less often over time, because each probe takes CPU time from the process that is starting.
            var delayMs = Math.Clamp(Stopwatch.GetElapsedTime(started).TotalMilliseconds / 20, 20, 200);
            await Task.Delay(TimeSpan.FromMilliseconds(delayMs), cancellationToken);
        }
    }

    /// <summary>Returns the last lines of the log, or a note that the log does not exist.</summary>
    public string ReadLogTail(int lines = 30)
    {
        if (!File.Exists(LogFile))
        {
            return $"(no log at {LogFile})";
        }

        using var reader = new StreamReader(
            new FileStream(LogFile, FileMode.Open, FileAccess.Read, FileShare.ReadWrite)
        );
        return string.Join('\n', reader.ReadToEnd().TrimEnd().Split('\n').TakeLast(lines));
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        _process.Dispose();
    }

    private async Task<bool> ExitsWithinAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        try
        {
            await Exited.WaitAsync(timeout, cancellationToken);
            return true;
        }
        catch (TimeoutException)
        {
            return false;
        }
    }

    [LibraryImport("libc", EntryPoint = "kill", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static partial int Kill(int processId, int signal);
}

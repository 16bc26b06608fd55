using System.Collections.Concurrent;
using System.Diagnostics;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// Starts all child processes from one dedicated thread. Linux sends a child its parent-death signal when the
/// <em>thread</em> that forked it exits (prctl(2), PR_SET_PDEATHSIG), and thread-pool threads can exit while the test
/// host is still running. This thread exits only with the process.
/// </summary>
internal static class ChildProcessStarter
{
    private static readonly BlockingCollection<Action> PendingStarts = StartThread();

    /// <summary>Starts the process on the dedicated thread.</summary>
    public static Process Start(ProcessStartInfo info)
    {
        var started = new TaskCompletionSource<Process>(TaskCreationOptions.RunContinuationsAsynchronously);
        PendingStarts.Add(() =>
        {
            try
            {
                started.SetResult(
                    Process.Start(info) ?? throw new InvalidOperationException($"{info.FileName} did not start.")
                );
            }
            catch (Exception exception)
            {
                started.SetException(exception);
            }
        });
#pragma warning disable VSTHRD002 // fork and exec take milliseconds, on a thread that waits for nothing else
        return started.Task.GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
    }

    private static BlockingCollection<Action> StartThread()
    {
        var starts = new BlockingCollection<Action>();
        new Thread(() =>
        {
            foreach (var start in starts.GetConsumingEnumerable())
            {
                start();
            }
        })
        {
            IsBackground = true,
            Name = "child starter",
        }.Start();
        return starts;
    }
}

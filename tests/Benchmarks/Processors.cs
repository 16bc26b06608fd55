using System.Diagnostics;
using System.Numerics;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Benchmarks;

/// <summary>
/// The machine made fit for measuring the slowest answers of a server; without this they tell of the scheduler, whatever the server does. The load is kept off the
/// server's processor, as an API server and a webhook's pod are apart. And no processor falls asleep, for the host of a virtual machine takes milliseconds to wake one.
/// </summary>
internal sealed class Processors : IAsyncDisposable
{
    /// <summary>Ends by itself with this process.</summary>
    private const string Spin = "while kill -0 $PPID 2> /dev/null; do :; done";

    private readonly List<Process> _spinners;
    private readonly int[] _divided;
    private readonly ulong _all;

    private Processors(List<Process> spinners, int[] divided, ulong all) => (_spinners, _divided, _all) = (spinners, divided, all);

    /// <summary>Until the result is disposed the servers have one processor, which they use in turns, and this process has all others.</summary>
    /// <param name="servers">Ids of processes.</param>
    /// <returns>Null when nothing was done: it needs Linux and two processors.</returns>
    public static async Task<Processors?> DivideAsync(IReadOnlyList<int> servers, CancellationToken cancellationToken)
    {
        if (!OperatingSystem.IsLinux())
            return null;
        using var self = Process.GetCurrentProcess();
        var all = (ulong)self.ProcessorAffinity;
        if (BitOperations.PopCount(all) < 2)
            return null;
        var last = 1UL << BitOperations.Log2(all);
        foreach (var server in servers)
            await PinAsync(server, last, cancellationToken);
        await PinAsync(self.Id, all - last, cancellationToken);
        var each = Enumerable.Range(0, 64).Select(number => 1UL << number).Where(processor => (all & processor) != 0);
        return new Processors([.. each.Select(KeepAwake)], [self.Id, .. servers], all);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var spinner in _spinners)
        {
            spinner.Kill();
            spinner.Dispose();
        }

        foreach (var process in _divided)
            await PinAsync(process, _all, CancellationToken.None);
    }

    /// <summary><see cref="Process.ProcessorAffinity"/> would move the first thread alone.</summary>
    private static async Task PinAsync(int process, ulong mask, CancellationToken cancellationToken) =>
        (await ToolRun.StartAsync("taskset", ["--all-tasks", "--pid", $"{mask:x}", $"{process}"], cancellationToken)).MustSucceed();

    /// <summary>With a loop that runs only while nothing else wants to. No <see cref="ChildProcess"/>: a session of its own would get its share all the same, see "autogroup" in sched(7).</summary>
    private static Process KeepAwake(ulong mask) => Process.Start("taskset", [$"{mask:x}", "chrt", "--idle", "0", "sh", "-c", Spin]);
}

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
    /// <summary>While it is open with a 0 written to it, idle processors poll instead of sleeping. Source: https://docs.kernel.org/admin-guide/pm/cpuidle.html.</summary>
    private const string WakeUpLimit = "/dev/cpu_dma_latency";

    private readonly FileStream? _awake;
    private readonly int[] _divided;
    private readonly ulong _all;

    private Processors(FileStream? awake, int[] divided, ulong all) => (_awake, _divided, _all) = (awake, divided, all);

    /// <summary>False without the right to ask for it, which root has.</summary>
    public bool StayAwake => _awake is not null;

    /// <summary>How many a server may use.</summary>
    public int OfServer => _divided.Length > 0 ? 1 : Environment.ProcessorCount;

    private static Processors Undivided => new(null, [], 0);

    /// <summary>Until the result is disposed the servers have one processor, which they use in turns, and this process has all others.</summary>
    /// <param name="servers">Ids of processes.</param>
    /// <remarks>It needs Linux and two processors; elsewhere nothing is done.</remarks>
    public static async Task<Processors> DivideAsync(IReadOnlyList<int> servers, CancellationToken cancellationToken)
    {
        if (!OperatingSystem.IsLinux())
            return Undivided;
        using var self = Process.GetCurrentProcess();
        var all = (ulong)self.ProcessorAffinity;
        if (BitOperations.PopCount(all) < 2)
            return Undivided;
        var last = 1UL << BitOperations.Log2(all);
        foreach (var server in servers)
            await PinAsync(server, last, cancellationToken);
        await PinAsync(self.Id, all - last, cancellationToken);
        return new Processors(KeepAwake(), [self.Id, .. servers], all);
    }

    public async ValueTask DisposeAsync()
    {
        _awake?.Dispose();
        foreach (var process in _divided)
            await PinAsync(process, _all, CancellationToken.None);
    }

    /// <summary><see cref="Process.ProcessorAffinity"/> would move the first thread alone.</summary>
    private static async Task PinAsync(int process, ulong mask, CancellationToken cancellationToken)
    {
        Task<ToolRun> TryAsync() => ToolRun.StartAsync("taskset", ["--all-tasks", "--pid", $"{mask:x}", $"{process}"], cancellationToken);

        // It fails for a thread that ends while it goes through them.
        if ((await TryAsync()).ExitCode != 0)
            (await TryAsync()).MustSucceed();
    }

    private static FileStream? KeepAwake()
    {
        try
        {
            var limit = new FileStream(WakeUpLimit, FileMode.Open, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);
            limit.Write(BitConverter.GetBytes(0));
            return limit;
        }
        catch (Exception refusal) when (refusal is UnauthorizedAccessException or FileNotFoundException)
        {
            return null;
        }
    }
}

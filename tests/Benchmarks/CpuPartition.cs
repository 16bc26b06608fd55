using System.Diagnostics;
using System.Numerics;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Benchmarks;

/// <summary>
/// Prepares the machine for measuring a server's tail latency, which would otherwise reflect only the scheduler. The
/// load generator is kept off the server's CPU, just as an API server runs apart from a webhook's pod. CPU sleep states
/// are disabled, because the host of a virtual machine takes milliseconds to wake a CPU.
/// </summary>
internal sealed class CpuPartition : IAsyncDisposable
{
    /// <summary>
    /// While a process keeps this file open after writing 0 to it, idle CPUs poll instead of sleeping. See
    /// https://docs.kernel.org/admin-guide/pm/cpuidle.html.
    /// </summary>
    private const string WakeUpLatencyDevice = "/dev/cpu_dma_latency";

    private readonly FileStream? _latencyRequest;
    private readonly int[] _pinnedProcessIds;
    private readonly ulong _originalMask;

    private CpuPartition(FileStream? latencyRequest, int[] pinnedProcessIds, ulong originalMask) =>
        (_latencyRequest, _pinnedProcessIds, _originalMask) = (latencyRequest, pinnedProcessIds, originalMask);

    /// <summary>
    /// Whether the CPUs are kept awake. This is false if the process lacks the permission, which root has.
    /// </summary>
    public bool AreSleepStatesDisabled => _latencyRequest is not null;

    /// <summary>The number of CPUs that a server may use.</summary>
    public int ServerCpuCount => _pinnedProcessIds.Length > 0 ? 1 : Environment.ProcessorCount;

    private static CpuPartition Unpartitioned => new(null, [], 0);

    /// <summary>
    /// Pins the servers to one shared CPU and this process to all the others, until the result is disposed.
    /// </summary>
    /// <param name="serverProcessIds">The process ids of the servers.</param>
    /// <remarks>This requires Linux and at least two CPUs. Otherwise, it does nothing.</remarks>
    public static async Task<CpuPartition> CreateAsync(
        IReadOnlyList<int> serverProcessIds,
        CancellationToken cancellationToken
    )
    {
        if (!OperatingSystem.IsLinux())
            return Unpartitioned;
        using var self = Process.GetCurrentProcess();
        var originalMask = (ulong)self.ProcessorAffinity;
        if (BitOperations.PopCount(originalMask) < 2)
            return Unpartitioned;
        var serverMask = 1UL << BitOperations.Log2(originalMask);
        foreach (var serverProcessId in serverProcessIds)
            await PinAsync(serverProcessId, serverMask, cancellationToken);
        await PinAsync(self.Id, originalMask - serverMask, cancellationToken);
        return new CpuPartition(TryDisableSleepStates(), [self.Id, .. serverProcessIds], originalMask);
    }

    public async ValueTask DisposeAsync()
    {
        _latencyRequest?.Dispose();
        foreach (var processId in _pinnedProcessIds)
            await PinAsync(processId, _originalMask, CancellationToken.None);
    }

    /// <summary>
    /// Pins all threads of a process with <c>taskset</c>. <see cref="Process.ProcessorAffinity"/> would pin only the
    /// main thread.
    /// </summary>
    private static async Task PinAsync(int processId, ulong mask, CancellationToken cancellationToken)
    {
        Task<ToolRun> RunTasksetAsync() =>
            ToolRun.RunAsync("taskset", ["--all-tasks", "--pid", $"{mask:x}", $"{processId}"], cancellationToken);

        // taskset fails if a thread exits while it iterates over the threads, so retry once.
        if ((await RunTasksetAsync()).ExitCode != 0)
            (await RunTasksetAsync()).EnsureSuccess();
    }

    private static FileStream? TryDisableSleepStates()
    {
        try
        {
            var device = new FileStream(
                WakeUpLatencyDevice,
                FileMode.Open,
                FileAccess.Write,
                FileShare.ReadWrite,
                bufferSize: 0
            );
            device.Write(BitConverter.GetBytes(0));
            return device;
        }
        catch (Exception exception) when (exception is UnauthorizedAccessException or FileNotFoundException)
        {
            return null;
        }
    }
}

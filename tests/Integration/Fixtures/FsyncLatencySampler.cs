using System.Diagnostics;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>
/// Repeatedly measures how long it takes to flush 600 bytes to disk. It runs alongside a measurement that depends on
/// the same disk: the event spool, the Git server and etcd all flush for every push.
/// </summary>
internal sealed class FsyncLatencySampler : IAsyncDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    private readonly TempFolder _folder = new("disk-waits");
    private readonly CancellationTokenSource _stop = new();
    private readonly List<double> _milliseconds = [];
    private readonly Task _sampling;

    public FsyncLatencySampler() => _sampling = Task.Run(SampleAsync);

    /// <summary>Stops the sampling.</summary>
    /// <returns>The latencies in milliseconds, in ascending order.</returns>
    public async Task<List<double>> StopAsync()
    {
        await _stop.CancelAsync();
        await _sampling;
        return [.. _milliseconds.Order()];
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _stop.Dispose();
        _folder.Dispose();
    }

    private async Task SampleAsync()
    {
        await using var file = new FileStream(Path.Combine(_folder.Path, "sample"), FileMode.Create);
        var bytes = new byte[600];
        while (!_stop.IsCancellationRequested)
        {
            file.Write(bytes);
            var started = Stopwatch.GetTimestamp();
            file.Flush(flushToDisk: true);
            _milliseconds.Add(Stopwatch.GetElapsedTime(started).TotalMilliseconds);
            await Task.Delay(Interval, CancellationToken.None);
        }
    }
}

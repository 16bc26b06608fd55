using System.Diagnostics;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>Writes continuously in the background of a test, until it is stopped or a write fails.</summary>
internal sealed class WriteLoad : IAsyncDisposable
{
    private const int WritesPerSecondPerWriter = 25;

    private readonly CancellationTokenSource _stop = new();
    private readonly Task<int>[] _writers;

    /// <summary>Starts the writers.</summary>
    /// <param name="writesPerSecond">
    /// The average rate. Writers catch up after a slow response, but a machine that is constantly busy achieves a lower
    /// rate.
    /// </param>
    public WriteLoad(Func<Task> write, int writesPerSecond) =>
        _writers = [
            .. Enumerable
                .Range(0, writesPerSecond / WritesPerSecondPerWriter)
                .Select(_ => Task.Run(() => WriteAsync(write))),
        ];

    /// <summary>Throws if a write has failed, so that a long test ends at the point of failure.</summary>
    /// <exception cref="Exception">The exception of a failed write.</exception>
    public Task ThrowIfFailedAsync() => Task.WhenAll(_writers.Where(writer => writer.IsCompleted));

    /// <summary>Stops the writers.</summary>
    /// <returns>The total number of writes.</returns>
    /// <exception cref="Exception">The exception of the first failed write.</exception>
    public async Task<int> StopAsync()
    {
        await _stop.CancelAsync();
        return (await Task.WhenAll(_writers)).Sum();
    }

    /// <summary>
    /// Stops the writers and ignores their errors, so that a test that did not reach <see cref="StopAsync"/> reports
    /// its own failure.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        Task writers = Task.WhenAll(_writers);
        await writers.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    private async Task<int> WriteAsync(Func<Task> write)
    {
        var (started, written) = (Stopwatch.GetTimestamp(), 0);
        for (; !_stop.IsCancellationRequested; written++)
        {
            await write();
            var delay =
                TimeSpan.FromSeconds((written + 1.0) / WritesPerSecondPerWriter) - Stopwatch.GetElapsedTime(started);
            if (delay > TimeSpan.Zero)
                await Task.Delay(delay, CancellationToken.None);
        }

        return written;
    }
}

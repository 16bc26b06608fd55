using System.Diagnostics;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>Writes again and again beside a test, until it is stopped or one fails.</summary>
internal sealed class WriteLoad : IAsyncDisposable
{
    private const int PerWriter = 25;

    private readonly CancellationTokenSource _stop = new();
    private readonly Task<int>[] _writers;

    /// <param name="perSecond">On average: writes that a slow answer held up are made up for. A machine that is busy throughout manages fewer.</param>
    public WriteLoad(Func<Task> write, int perSecond) => _writers = [.. Enumerable.Range(0, perSecond / PerWriter).Select(_ => Task.Run(() => WriteAsync(write)))];

    /// <summary>So that a long test ends where it failed.</summary>
    /// <exception cref="Exception">That of a write that failed.</exception>
    public Task ThrowIfFailedAsync() => Task.WhenAll(_writers.Where(writer => writer.IsCompleted));

    /// <returns>How many there were.</returns>
    /// <exception cref="Exception">That of the first write that failed.</exception>
    public async Task<int> StopAsync()
    {
        await _stop.CancelAsync();
        return (await Task.WhenAll(_writers)).Sum();
    }

    /// <summary>A test that did not get as far as <see cref="StopAsync"/> tells of its own failure.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        Task ended = Task.WhenAll(_writers);
        await ended.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    private async Task<int> WriteAsync(Func<Task> write)
    {
        var (begun, written) = (Stopwatch.GetTimestamp(), 0);
        for (; !_stop.IsCancellationRequested; written++)
        {
            await write();
            var early = TimeSpan.FromSeconds((written + 1.0) / PerWriter) - Stopwatch.GetElapsedTime(begun);
            if (early > TimeSpan.Zero)
                await Task.Delay(early, CancellationToken.None);
        }

        return written;
    }
}

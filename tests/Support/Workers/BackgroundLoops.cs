namespace GitOpsKafka.Tests.Support.Workers;

/// <summary>
/// Runs loops until it is disposed. Disposal fails the test unless the loops end because they were canceled.
/// </summary>
internal sealed class BackgroundLoops : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _running;

    /// <param name="loops">The loops, which start in this order.</param>
    public BackgroundLoops(params Func<CancellationToken, Task>[] loops) =>
        _running = Task.WhenAll(loops.Select(loop => loop(_stop.Token)));

    public async ValueTask DisposeAsync()
    {
        // CancelAsync would leave the simulation's thread.
        _stop.Cancel();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _running);
        _stop.Dispose();
    }
}

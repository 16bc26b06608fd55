using System.Runtime.ExceptionServices;

namespace GitOpsKafka.Clients.Hosting;

/// <summary>Helpers that run control loops together and isolate failures within one iteration.</summary>
public static class Loops
{
    /// <summary>
    /// Runs loops that depend on each other. A loop ends only by failure or cancellation, and then the others are
    /// canceled too.
    /// </summary>
    /// <remarks>
    /// The failure is rethrown so that all loops restart. Otherwise the process would appear healthy while it does only
    /// part of its work.
    /// </remarks>
    public static async Task RunAsync(
        CancellationToken cancellationToken,
        params IReadOnlyList<Func<CancellationToken, Task>> loops
    )
    {
        using var groupCancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var running = loops.Select(loop => loop(groupCancellation.Token)).ToList();
        await Task.WhenAny(running);
        await groupCancellation.CancelAsync();
        await Task.WhenAll(running);
    }

    /// <summary>
    /// Processes the items sequentially, so that an item that keeps failing does not block the others. The first
    /// failure is rethrown after the last item, as <see cref="Task.WhenAll(IEnumerable{Task})"/> does for concurrent
    /// tasks.
    /// </summary>
    public static async Task ForEachAsync<T>(
        IEnumerable<T> items,
        Func<T, Task> process,
        CancellationToken cancellationToken
    )
    {
        ExceptionDispatchInfo? firstFailure = null;
        foreach (var item in items)
        {
            try
            {
                await process(item);
            }
            catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
            {
                firstFailure ??= ExceptionDispatchInfo.Capture(failure);
            }
        }

        firstFailure?.Throw();
    }
}

using System.Runtime.CompilerServices;

namespace GitOpsKafka.Backup.Format.Packs;

/// <summary>Hides the latency of a store by running a bounded number of reads ahead of their consumer.</summary>
internal static class Prefetch
{
    /// <summary>Yields the result for each item, in the order of the items.</summary>
    /// <param name="depth">The greatest number of results that are being loaded or wait to be consumed.</param>
    public static async IAsyncEnumerable<TResult> SelectAsync<TItem, TResult>(
        IAsyncEnumerable<TItem> items,
        int depth,
        Func<TItem, CancellationToken, Task<TResult>> load,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        using var abandoned = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var pending = new Queue<Task<TResult>>();
        try
        {
            await foreach (var item in items.WithCancellation(cancellationToken))
            {
                pending.Enqueue(load(item, abandoned.Token));
                if (pending.Count >= depth)
                    yield return await pending.Dequeue();
            }

            while (pending.Count > 0)
                yield return await pending.Dequeue();
        }
        finally
        {
            // The consumer has stopped or an earlier read has failed, so the remaining results no longer matter.
            await abandoned.CancelAsync();
            await Task.WhenAll((IEnumerable<Task>)pending)
                .ConfigureAwait(
                    ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext
                );
        }
    }
}

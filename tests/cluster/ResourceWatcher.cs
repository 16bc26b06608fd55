using k8s;
using k8s.Models;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// Calls a handler for every object of a kind in all namespaces, one object at a time: first for the existing objects,
/// then for each change. After a restart of the API server, it handles all objects again.
/// </summary>
internal sealed class ResourceWatcher<T> : IAsyncDisposable
    where T : IKubernetesObject<V1ObjectMeta>
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(200);

    private readonly CancellationTokenSource _stopping = new();
    private readonly Task _loop;

    /// <summary>Starts the watcher.</summary>
    /// <param name="watch">Watches from the given resource version.</param>
    /// <param name="onDeleted">
    /// Called for deleted objects. If null, deleted objects are passed to the regular handler.
    /// </param>
    public ResourceWatcher(
        Func<CancellationToken, Task<IItems<T>>> list,
        Func<string, CancellationToken, IAsyncEnumerable<(WatchEventType, T)>> watch,
        Func<T, CancellationToken, Task> handle,
        Action<T>? onDeleted = null
    ) => _loop = Task.Run(() => RunAsync(list, watch, handle, onDeleted, _stopping.Token));

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _loop.WaitAsync(StopTimeout);
        _stopping.Dispose();
    }

    private static async Task RunAsync(
        Func<CancellationToken, Task<IItems<T>>> list,
        Func<string, CancellationToken, IAsyncEnumerable<(WatchEventType, T)>> watch,
        Func<T, CancellationToken, Task> handle,
        Action<T>? onDeleted,
        CancellationToken cancellationToken
    )
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            try
            {
                var existing = await list(cancellationToken);
                foreach (var item in existing.Items)
                {
                    await handle(item, cancellationToken);
                }

                await foreach (
                    var (change, item) in watch(
                        ((IKubernetesObject<V1ListMeta>)existing).ResourceVersion(),
                        cancellationToken
                    )
                )
                {
                    if (change == WatchEventType.Deleted && onDeleted is not null)
                    {
                        onDeleted(item);
                    }
                    else
                    {
                        await handle(item, cancellationToken);
                    }
                }
            }
            catch (Exception exception) when (ApiServerOutage.Explains(exception))
            {
                await Task.Delay(
                    cancellationToken.IsCancellationRequested ? TimeSpan.Zero : RetryDelay,
                    CancellationToken.None
                );
            }
        }
    }
}

using System.Runtime.CompilerServices;
using GitOpsKafka.Cli.Simulation.Time;

namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>
/// Serves watches from the history of the store. A watch runs until it is canceled or falls behind the history.
/// </summary>
internal sealed class ObjectWatches(ObjectStore store, TimeProvider clock, TimeSpan? bookmarkInterval)
{
    public async IAsyncEnumerable<WatchEvent> Watch(
        WatchScope scope,
        string resourceVersion,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        if (!long.TryParse(resourceVersion, CultureInfo.InvariantCulture, out var version))
            throw ApiErrors.BadRequest($"invalid resource version \"{resourceVersion}\"");
        var wake = new WakeSignal();
        Action<ObjectChange> observer = change =>
        {
            if (change.Object.Key.Type == scope.Type)
                wake.Set();
        };
        store.Subscribe(observer);
        await using var bookmarkTimer = bookmarkInterval is { } interval
            ? clock.CreateTimer(_ => wake.Set(), null, interval, interval)
            : null;
        try
        {
            for (var isRunning = false; ; isRunning = true)
            {
                cancellationToken.ThrowIfCancellationRequested();
                var (changes, latestVersion) = store.ReadAfter(scope.Type, version, isRunning);
                foreach (var watchEvent in changes.Select(scope.ToWatchEvent).OfType<WatchEvent>())
                    yield return watchEvent;
                if (isRunning && changes.IsEmpty && latestVersion > version)
                    yield return new WatchEvent(
                        WatchEventType.Bookmark,
                        null,
                        latestVersion.ToString(CultureInfo.InvariantCulture)
                    );
                version = latestVersion;
                await wake.WaitAsync(cancellationToken);
            }
        }
        finally
        {
            store.Unsubscribe(observer);
        }
    }
}

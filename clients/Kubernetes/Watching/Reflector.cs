using System.Net;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Clients.Kubernetes.Watching;

/// <summary>
/// Keeps the objects of one namespace, or of all namespaces, current in a <see cref="WatchCache"/> with a list followed
/// by watches. Reads are thread-safe. Call <see cref="RunAsync"/> only once.
/// </summary>
internal sealed class Reflector(
    WatchCache cache,
    IKubernetesApi api,
    WatchScope scope,
    TimeProvider time,
    Random random,
    ILogger<WatchCache> logger
)
{
    /// <summary>
    /// A watch that ends sooner without any event counts as a failure. Restarting it immediately would cause a busy
    /// loop.
    /// </summary>
    private static readonly TimeSpan MinWatchDuration = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The minimum time before the same error is logged again. Otherwise two dozen caches would flood the log while the
    /// API server is down.
    /// </summary>
    private static readonly TimeSpan RepeatLogInterval = TimeSpan.FromHours(1);

    /// <summary>
    /// How long a watch that resumes after a failure may stay silent before a list replaces it. The API server usually
    /// sends a bookmark every minute, but it need not, and the cache becomes stale two minutes after the failure.
    /// </summary>
    private static readonly TimeSpan MaxSilenceAfterFailure = TimeSpan.FromSeconds(75);

    private readonly WatchHealth _health = new(time);
    private int _failures;
    private volatile bool _isSynced;
    private string? _resourceVersion;
    private volatile string? _cachedVersion;
    private (string Reason, long At)? _lastLogged;

    /// <summary>Whether the first list has completed.</summary>
    public bool IsSynced => _isSynced;

    public WatchHealth Health => _health;

    /// <summary>The namespace of the objects; null for all namespaces.</summary>
    public string? Namespace => scope.Namespace;

    /// <summary>The resource version up to which the cache has every change; null before the first list.</summary>
    public string? CachedVersion => _cachedVersion;

    /// <summary>Lists and watches until it is canceled, and then completes normally. Retries after failures.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        try
        {
            while (!cancellationToken.IsCancellationRequested)
            {
                var delay = await ListAndWatchAsync(cancellationToken);
                if (delay > TimeSpan.Zero)
                    await Task.Delay(delay, time, cancellationToken);
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // Cancellation is the normal shutdown.
        }
    }

    /// <summary>Runs one watch, after a list if one is needed.</summary>
    /// <returns>The delay before the next watch.</returns>
    private async Task<TimeSpan> ListAndWatchAsync(CancellationToken cancellationToken)
    {
        var resumesAfterFailure = _resourceVersion is not null && _failures > 0;
        using var silence = new CancellationTokenSource(
            resumesAfterFailure ? MaxSilenceAfterFailure : Timeout.InfiniteTimeSpan,
            time
        );
        try
        {
            if (_resourceVersion is null)
                await ListAsync(cancellationToken);
            await WatchAsync(_resourceVersion!, silence, cancellationToken);
            return TimeSpan.Zero;
        }
        catch (OperationCanceledException) when (silence.IsCancellationRequested)
        {
            _resourceVersion = null;
            return TimeSpan.Zero;
        }
        catch (KubernetesApiException error) when (error.IsExpired)
        {
            return OnExpired();
        }
        catch (Exception error) when (!cancellationToken.IsCancellationRequested)
        {
            return OnFailed(error);
        }
    }

    private async Task ListAsync(CancellationToken cancellationToken)
    {
        var list = await api.ListAsync(scope.Type, scope.Namespace, scope.LabelSelector, cancellationToken);
        _resourceVersion = list.ResourceVersion;
        _health.RecordContact();
        var isFirst = !_isSynced;
        if (isFirst)
            logger.CacheSynced(scope, list.Items.Length);
        var changed = cache.Replace(scope.Namespace, list.Items);
        _cachedVersion = list.ResourceVersion;
        _isSynced = true;
        // A loop that starts after the first list reads all objects, so it must not also receive each as a change.
        foreach (var key in changed)
            cache.OnObjectChanged?.Invoke(key);
        if (changed.Length > 0 || isFirst)
            cache.Changes.Raise();
    }

    /// <param name="silence">Ends the watch, unless an event has arrived before.</param>
    private async Task WatchAsync(
        string resourceVersion,
        CancellationTokenSource silence,
        CancellationToken cancellationToken
    )
    {
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(silence.Token, cancellationToken);
        var startedAt = time.GetTimestamp();
        var hasReceivedEvent = false;
        await foreach (
            var change in api.WatchAsync(
                scope.Type,
                scope.Namespace,
                scope.LabelSelector,
                resourceVersion,
                linked.Token
            )
        )
        {
            if (!hasReceivedEvent)
                silence.CancelAfter(Timeout.InfiniteTimeSpan);
            hasReceivedEvent = true;
            _resourceVersion = change.ResourceVersion;
            OnWatchSucceeded();
            var hasChanged = cache.Apply(change);
            _cachedVersion = change.ResourceVersion;
            if (!hasChanged)
                continue;
            cache.Changes.Raise();
            cache.OnObjectChanged?.Invoke(change.Object!.Key);
        }

        if (!hasReceivedEvent && time.GetElapsedTime(startedAt) < MinWatchDuration)
            throw new KubernetesApiException(default, "WatchEnded", "the API server closed the watch immediately");
        OnWatchSucceeded();
    }

    private void OnWatchSucceeded()
    {
        _health.RecordContact();
        _failures = 0;
        if (_lastLogged is not null)
            logger.WatchRecovered(scope);
        _lastLogged = null;
    }

    /// <summary>
    /// Handles an expired resource version. The first relist is immediate, and repeated expirations back off.
    /// </summary>
    private TimeSpan OnExpired()
    {
        logger.ResourceVersionExpired(scope);
        _resourceVersion = null;
        var isFirst = _failures == 0;
        var delay = Backoff.Reconnect.Delay(_failures++, random);
        return isFirst ? TimeSpan.Zero : delay;
    }

    private TimeSpan OnFailed(Exception error)
    {
        if (OptionalTypes.All.Contains(scope.Type) && error is KubernetesApiException { IsTypeUnavailable: true })
            OnOptionalTypeUnavailable();
        else
            _health.RecordFailure();
        var isServed = error is not KubernetesApiException { Status: HttpStatusCode.NotFound };
        // An API server that just started returns 404 for every custom resource until it has loaded the CRDs, so the
        // snapshot is kept.
        if (!isServed || IsOutage(error))
            _resourceVersion = null;
        LogFailure(error, isServed);
        return Backoff.Reconnect.Delay(_failures++, random);
    }

    /// <summary>One cluster that lacks its routes must not make the whole process unready.</summary>
    private void OnOptionalTypeUnavailable()
    {
        _health.RecordContact();
        if (_isSynced)
            return;
        _isSynced = true;
        cache.Changes.Raise();
    }

    /// <summary>
    /// Returns whether the watch has also failed to resume, so that a list must follow. etcd may have been restored in
    /// the meantime, and the API server would then accept the future resource version and send nothing. After an
    /// ordinary restart, the resource version has usually expired anyway.
    /// </summary>
    private bool IsOutage(Exception error) =>
        _failures > 0 && error is not KubernetesApiException { Status: HttpStatusCode.TooManyRequests };

    private void LogFailure(Exception error, bool isServed)
    {
        if (_lastLogged is { } last && last.Reason == error.Message && time.GetElapsedTime(last.At) < RepeatLogInterval)
            return;
        _lastLogged = (error.Message, time.GetTimestamp());
        if (isServed)
            logger.WatchFailed(scope, error);
        else
            logger.TypeNotServed(scope);
    }
}

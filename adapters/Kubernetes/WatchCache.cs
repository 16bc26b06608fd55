using System.Collections.Immutable;
using System.Net;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Adapters.Kubernetes;

/// <summary>
/// Caches the objects of one type, and keeps them current with a list followed by watches. While the API server is
/// unreachable, the cache keeps its last snapshot, because unknown objects must not look absent. Reads are thread-safe
/// and send no requests. Call <see cref="RunAsync"/> only once.
/// </summary>
public sealed class WatchCache(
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

    private readonly WatchHealth _health = new(time);
    private readonly Backoff _backoff = new(random);
    private volatile ImmutableDictionary<ObjectKey, KubeObject> _snapshot = Snapshots.Empty;
    private volatile bool _isSynced;
    private string? _resourceVersion;
    private (string Reason, long At)? _lastLogged;

    public WatchScope Scope => scope;

    /// <summary>The cached objects. They are valid only when <see cref="IsSynced"/> is true.</summary>
    public ImmutableDictionary<ObjectKey, KubeObject> Snapshot => _snapshot;

    /// <summary>Whether the first list has completed.</summary>
    public bool IsSynced => _isSynced;

    /// <summary>The time of the last successful contact with the API server; null before the first list.</summary>
    public DateTimeOffset? LastSyncedAt => _health.LastContactAt;

    /// <summary>
    /// Whether the snapshot may be outdated, for health checks: it is not synced, or the watch has failed for 2 minutes
    /// or received nothing for 15 minutes.
    /// </summary>
    public bool IsStale => !IsSynced || _health.IsStale;

    /// <summary>A number that increases with every new snapshot. Read it before <see cref="Snapshot"/>.</summary>
    public long Version => Changes.Version;

    internal ChangeSignal Changes { get; init; } = new();

    internal DeletionTracker Deletions { get; init; } = new();

    /// <inheritdoc cref="WatchCaches.ObjectChanged"/>
    internal Action<ObjectKey>? OnObjectChanged { get; init; }

    /// <summary>Completes when the snapshot is newer than the given version.</summary>
    public Task<long> WaitForChangeAsync(long afterVersion, CancellationToken cancellationToken) =>
        Changes.WaitAsync(afterVersion, cancellationToken);

    public async Task WaitForSyncAsync(CancellationToken cancellationToken)
    {
        var version = Version;
        while (!IsSynced)
            version = await WaitForChangeAsync(version, cancellationToken);
    }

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
        try
        {
            if (_resourceVersion is null)
                await ListAsync(cancellationToken);
            await WatchAsync(_resourceVersion!, cancellationToken);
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
        var previous = _snapshot;
        var next = previous.Replace(list.Items);
        Deletions.Record(previous, next);
        Publish(next, isFirst);
        foreach (var key in Snapshots.ChangedKeys(previous, next))
            OnObjectChanged?.Invoke(key);
    }

    private async Task WatchAsync(string resourceVersion, CancellationToken cancellationToken)
    {
        var startedAt = time.GetTimestamp();
        var hasReceivedEvent = false;
        await foreach (
            var change in api.WatchAsync(
                scope.Type,
                scope.Namespace,
                scope.LabelSelector,
                resourceVersion,
                cancellationToken
            )
        )
        {
            hasReceivedEvent = true;
            _resourceVersion = change.ResourceVersion;
            OnWatchSucceeded();
            // Record the deletion before publishing the snapshot, so that a reader that misses the object also finds
            // its deletion.
            Deletions.Record(change);
            var previous = _snapshot;
            Publish(previous.With(change), isFirst: false);
            if (!ReferenceEquals(previous, _snapshot))
                OnObjectChanged?.Invoke(change.Object!.Key);
        }

        if (!hasReceivedEvent && time.GetElapsedTime(startedAt) < MinWatchDuration)
            throw new KubernetesApiException(default, "WatchEnded", "the API server closed the watch immediately");
        OnWatchSucceeded();
    }

    private void OnWatchSucceeded()
    {
        _health.RecordContact();
        _backoff.Reset();
        if (_lastLogged is not null)
            logger.WatchRecovered(scope);
        _lastLogged = null;
    }

    private void Publish(ImmutableDictionary<ObjectKey, KubeObject> next, bool isFirst)
    {
        var isChanged = !ReferenceEquals(next, _snapshot);
        _snapshot = next;
        _isSynced = true;
        if (isChanged || isFirst)
            Changes.Raise();
    }

    /// <summary>
    /// Handles an expired resource version. The first relist is immediate, and repeated expirations back off.
    /// </summary>
    private TimeSpan OnExpired()
    {
        logger.ResourceVersionExpired(scope);
        _resourceVersion = null;
        var isFirst = _backoff.Failures == 0;
        var delay = _backoff.NextDelay();
        return isFirst ? TimeSpan.Zero : delay;
    }

    private TimeSpan OnFailed(Exception error)
    {
        _health.RecordFailure();
        var isServed = error is not KubernetesApiException { Status: HttpStatusCode.NotFound };
        // An API server that just started returns 404 for every custom resource until it has loaded the CRDs, so the
        // snapshot is kept.
        if (!isServed)
            _resourceVersion = null;
        LogFailure(error, isServed);
        return _backoff.NextDelay();
    }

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

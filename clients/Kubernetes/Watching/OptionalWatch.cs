namespace GitOpsKafka.Clients.Kubernetes.Watching;

/// <summary>
/// The cache of one of the <see cref="OptionalTypes"/>, which starts when a Service needs it. Thread-safe.
/// </summary>
internal sealed class OptionalWatch(WatchCache cache, WatchCache services)
{
    private volatile bool _isNeeded;
    private volatile object? _checkedSnapshot;

    public WatchCache Cache => cache;

    /// <summary>Whether a Service has needed the type since the process started.</summary>
    public bool IsNeeded
    {
        get
        {
            var snapshot = services.Snapshot;
            if (_isNeeded || ReferenceEquals(snapshot, _checkedSnapshot))
                return _isNeeded;
            if (OptionalTypes.NeededBy(snapshot.Values).Contains(cache.Scope.Type))
                _isNeeded = true;
            _checkedSnapshot = snapshot;
            return _isNeeded;
        }
    }

    /// <inheritdoc cref="WatchCache.RunAsync"/>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        try
        {
            var version = services.Version;
            while (!IsNeeded)
                version = await services.WaitForChangeAsync(version, cancellationToken);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            return;
        }

        await cache.RunAsync(cancellationToken);
    }
}

using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Queries.Access;

namespace GitOpsKafka.Queries.Live;

/// <summary>
/// Records when the data about each kind in each namespace last changed, so that an open page is refreshed only for
/// changes that its viewer may see. Publish a change after queries can read it. Thread-safe.
/// </summary>
public sealed class LiveUpdates
{
    private readonly Lock _gate = new();
    private readonly ChangeSignal _signal = new();
    private readonly Dictionary<(string Kind, string Namespace), long> _versions = [];
    private long _commonVersion;
    private long _version;

    /// <summary>A number that increases with every change. Do not show it, because it counts hidden changes.</summary>
    public long Version => Interlocked.Read(ref _version);

    /// <summary>Reports a change that is visible to the viewers who may read the kind in the namespace.</summary>
    public void Publish(string kind, string @namespace)
    {
        lock (_gate)
            _versions[(kind, @namespace)] = Interlocked.Increment(ref _version);
        _signal.Raise();
    }

    /// <summary>Reports a change that every viewer may see, such as the loss of a connection.</summary>
    public void PublishToAll()
    {
        lock (_gate)
            _commonVersion = Interlocked.Increment(ref _version);
        _signal.Raise();
    }

    /// <summary>Completes when a change that the viewer may see is newer than the given version.</summary>
    public async Task WaitAsync(Viewer viewer, long afterVersion, CancellationToken cancellationToken)
    {
        var signalVersion = _signal.Version;
        while (!HasChanged(viewer, afterVersion))
            signalVersion = await _signal.WaitAsync(signalVersion, cancellationToken);
    }

    /// <summary>Returns whether a change that the viewer may see is newer than the given version.</summary>
    public bool HasChanged(Viewer viewer, long afterVersion)
    {
        lock (_gate)
        {
            return _commonVersion > afterVersion
                || _versions.Any(entry =>
                    entry.Value > afterVersion && viewer.CanRead(entry.Key.Kind, entry.Key.Namespace)
                );
        }
    }
}

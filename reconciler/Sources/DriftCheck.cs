using GitOpsKafka.Reconciler.Loop;

namespace GitOpsKafka.Reconciler.Sources;

/// <summary>
/// Makes the reconciler read the servers and plan again. An empty plan alone is no evidence, because the cached view of
/// a server can be old or absent. Not thread-safe.
/// </summary>
internal sealed class DriftCheck(
    RevisionTracker tracker,
    PassLoop passes,
    ServerViews views,
    DependencyMonitor dependencies,
    TimeProvider time
)
{
    /// <summary>Limits the load on a server whose view is discarded repeatedly.</summary>
    private static readonly TimeSpan MinInterval = TimeSpan.FromSeconds(2);

    private long? _startedAt;
    private int? _requiredRound;
    private long? _requiredPass;

    public void Reset()
    {
        _requiredRound = null;
        _requiredPass = null;
    }

    /// <summary>Takes the next step without waiting.</summary>
    /// <param name="completedPass">The version of a pass that is not newer than the plan of the caller.</param>
    /// <returns>Whether that plan has compared the revision with views that were read after the last reset.</returns>
    public bool Advance(Revision revision, long completedPass)
    {
        if (_requiredRound is null)
        {
            if (_startedAt is { } startedAt && time.GetElapsedTime(startedAt) < MinInterval)
                return false;
            _startedAt = time.GetTimestamp();
            _requiredRound = views.StartedRounds + 1;
            dependencies.RefreshViews.Signal();
        }

        if (views.CompletedRounds < _requiredRound)
            return false;
        if (_requiredPass is null)
        {
            _requiredPass = tracker.Changed.Version + 1;
            tracker.Changed.Raise();
        }

        if (completedPass < _requiredPass || passes.LastFailure is not null)
            return false;
        if (!FindResources(revision, views.FindUnknown(onlyUnreachable: false)).Any())
            return true;
        Reset();
        return false;
    }

    /// <summary>Returns the resources whose server did not respond to the last query.</summary>
    public IEnumerable<(ResourceKey Key, ResourceKey Server)> FindUnreachable(Revision revision) =>
        FindResources(revision, views.FindUnknown(onlyUnreachable: true));

    private static IEnumerable<(ResourceKey Key, ResourceKey Server)> FindResources(
        Revision revision,
        HashSet<(string Kind, ResourceKey Server)> unknown
    )
    {
        if (unknown.Count == 0)
            return [];
        return revision
            .Resources.Values.Select(desired => (desired.Key, Server: Dependencies.Of(desired.Manifest)))
            .Where(resource => unknown.Contains((resource.Key.Kind, resource.Server)));
    }
}

namespace GitOpsKafka.Clients.Observers;

/// <summary>Reads the views of all servers once, for a command that previews a plan. Not thread-safe.</summary>
/// <param name="onFailure">
/// Called once for each server whose query fails. The state that the server did not report stays unknown.
/// </param>
public sealed class ViewReader(IEnumerable<KindObserver> observers, Action<ResourceKey, ServerApiException> onFailure)
{
    private readonly HashSet<ResourceKey> _observed = [];
    private readonly HashSet<ResourceKey> _failed = [];

    /// <summary>The desired resources. Their live servers are queried even if no live resource uses them yet.</summary>
    public IEnumerable<DesiredResource> Desired { get; init; } = [];

    /// <summary>The servers whose query has failed.</summary>
    public IReadOnlySet<ResourceKey> FailedServers => _failed;

    /// <summary>Adds the views of every server that responds.</summary>
    public async Task<ObservedState> AddViewsAsync(ObservedState observed, CancellationToken cancellationToken)
    {
        foreach (var observer in observers)
        {
            foreach (var server in FindServers(observer, observed).Where(server => !_failed.Contains(server)).Order())
            {
                try
                {
                    var view = await observer.PreviewViewAsync(server, observed, cancellationToken);
                    observed = observer.AddView(observed, server, view);
                    _observed.Add(server);
                }
                catch (ServerApiException failure)
                {
                    _failed.Add(server);
                    onFailure(server, failure);
                }
            }
        }

        return observed;
    }

    /// <summary>Adds the state that only the changes of a plan need, such as the sizes of replicas that move.</summary>
    public async Task<ObservedState> AddPreviewStateAsync(
        ObservedState observed,
        Plan plan,
        CancellationToken cancellationToken
    )
    {
        var failed = new HashSet<ResourceKey>();
        foreach (var change in plan.Changes.Where(change => change.Desired is not null))
        {
            var manifest = change.Desired!.Manifest;
            var server = Dependencies.Of(manifest);
            var observer = observers.FirstOrDefault(candidate =>
                candidate.Type == manifest.Key.Type && candidate.ServerType.Kind == server.Kind
            );
            if (observer is null || failed.Contains(server))
                continue;
            try
            {
                observed = await observer.AddPreviewStateAsync(observed, change, cancellationToken);
            }
            catch (ServerApiException failure)
            {
                failed.Add(server);
                if (_failed.Add(server))
                    onFailure(server, failure);
            }
        }

        return observed;
    }

    /// <summary>
    /// Queries the servers about the changes of a plan, except for drift that is only reported. The rejection
    /// by a server that the plan rolls out counts as unchecked, because the server may accept the change afterward.
    /// </summary>
    public async Task<IReadOnlyDictionary<ResourceKey, ChangePreview>> PreviewChangesAsync(
        PreviewContext context,
        CancellationToken cancellationToken
    )
    {
        var plan = context.Plan;
        var changing = plan
            .Changes.Where(change => change.Operation != ChangeOperation.Delete)
            .Select(change => change.Key)
            .ToHashSet();
        var previews = new Dictionary<ResourceKey, ChangePreview>();
        var changes = plan.Changes.Where(change => change is not { Blocked: not null, Cause: Cause.FromDrift });
        foreach (
            var group in changes.GroupBy(change =>
                (
                    change.Key.Kind,
                    Server: ResourceKinds.Get(change.Key.Kind).ParentOf(change.Key.Namespace, change.Manifest)
                )
            )
        )
        {
            if (group.Key is not (var kind, { } server) || _failed.Contains(server))
                continue;
            var observer = observers.FirstOrDefault(candidate =>
                candidate.Type.Kind == kind && candidate.ServerType.Kind == server.Kind
            );
            if (observer is null || !_observed.Contains(server))
                continue;
            try
            {
                foreach (var batch in group.Chunk(observer.MaxConcurrentPreviews))
                {
                    var results = await Task.WhenAll(
                        batch.Select(change => observer.PreviewChangeAsync(server, change, context, cancellationToken))
                    );
                    foreach (var (change, preview) in batch.Zip(results).Where(pair => pair.Second is not null))
                        previews[change.Key] =
                            observer.MayAcceptAfterRollout && IsRolledOut(server) ? Defer(preview!, server) : preview!;
                }
            }
            catch (ServerApiException failure)
            {
                _failed.Add(server);
                onFailure(server, failure);
            }
        }

        return previews;

        bool IsRolledOut(ResourceKey server) =>
            changing.Contains(server) && !Dependencies.IsAppliedInParent(server.Kind);
    }

    private static ChangePreview Defer(ChangePreview preview, ResourceKey server) =>
        preview.Rejection is null
            ? preview
            : preview with
            {
                Rejection = null,
                Unchecked = $"this plan also changes {server}, which rejects the change for now: {preview.Rejection}",
            };

    private IEnumerable<ResourceKey> FindServers(KindObserver observer, ObservedState observed) =>
        Desired
            .Where(desired => desired.Manifest.Key.Type == observer.Type)
            .Select(desired => ResourceKinds.ParentOf(desired.Manifest))
            .OfType<ResourceKey>()
            .Where(server =>
                server.Kind == observer.ServerType.Kind && observed.Find(ResourceKinds.ObjectOf(server)) is not null
            )
            .Union(observer.FindServers(observed));
}

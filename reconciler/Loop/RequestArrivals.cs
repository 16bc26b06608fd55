using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Knows which one-time requests this process has seen arrive. It stores nothing, because a restore of Kubernetes would
/// bring back stored state together with the outdated records. Not thread-safe. See decision 0079.
/// </summary>
internal sealed class RequestArrivals
{
    private readonly HashSet<RequestKey> _mayHaveRun = [];
    private ObservedState _observed = ObservedState.Unknown;
    private Revision? _revision;
    private bool _hasReadHead;

    public void Update(Revision revision, ObservedState observed)
    {
        foreach (var kind in ManifestRequests.Kinds)
        {
            if (!ReferenceEquals(revision, _revision))
                AddDeclared(revision, kind.Name, observed);

            // Outside Git, a new request looks the same as one that another tool applies again after a restore.
            foreach (var (_, _, after) in ChangesOf(kind.Type, observed))
            {
                if (
                    after is not null
                    && UnmanagedResources.IsUnmanaged(after)
                    && ResourceKinds.ParentOf(after) is not null
                    && UnmanagedResources.DesiredOf(after) is { } desired
                )
                    _mayHaveRun.UnionWith(RequestsIn(desired));
            }
        }

        foreach (var (_, _, live) in ChangesOf(ResourceType.KafkaOperations, observed))
        {
            if (live is not null && KafkaOperation.Read(live) is { Spec.Remembered: true, IsFinal: true } record)
                _mayHaveRun.Add(new RequestKey(record.Parent, record.Spec.Target, record.Spec.Request));
        }

        // The last valid commit of a restored source can precede requests that have run.
        _hasReadHead |= observed.Head == HeadState.Current;
        _revision = revision;
        _observed = observed;
    }

    public bool HasNewRequest(Change change) =>
        change is { Blocked: null, Desired: { } desired }
        && RequestsIn(desired).ToList() is { Count: > 0 } requests
        && !_mayHaveRun.Overlaps(requests);

    private static IEnumerable<RequestKey> RequestsIn(DesiredResource desired) =>
        ManifestRequests.In(desired).Select(request => new RequestKey(request.Parent, request.Target, request.Id));

    private void AddDeclared(Revision revision, string kind, ObservedState observed) =>
        _mayHaveRun.UnionWith(
            from desired in revision.OfKind(kind)
            from request in RequestsIn(desired)
            where
                !_hasReadHead
                || revision.ReturnedRequests.Contains(desired.Key)
                // A server that is added with a request may have a history in another installation.
                || observed.Find(ResourceKinds.ObjectOf(request.Parent)) is null
            select request
        );

    private IEnumerable<(ObjectKey Key, KubeObject? Before, KubeObject? After)> ChangesOf(
        ResourceType type,
        ObservedState observed
    ) =>
        SnapshotChanges.Between(
            _observed.Objects.GetValueOrDefault(type, []),
            observed.Objects.GetValueOrDefault(type, [])
        );

    /// <summary>It names the resource of the server, whose identity may still be unknown.</summary>
    private sealed record RequestKey(ResourceKey Parent, string Target, string Id);
}

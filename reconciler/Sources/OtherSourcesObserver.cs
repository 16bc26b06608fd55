using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Reconciler.Loop;

namespace GitOpsKafka.Reconciler.Sources;

/// <summary>Provides the desired state of the sources other than the one that is planned. Not thread-safe.</summary>
/// <param name="primarySource">The source in the reconciler's options, regardless of which source is planned.</param>
/// <param name="policy">
/// The reconciler's policy. The reconciler that manages resources outside Git also tracks the GitSource resources.
/// </param>
internal sealed class OtherSourcesObserver(
    RevisionTracker tracker,
    IDesiredSource primarySource,
    WatchCaches caches,
    PlanPolicy policy
)
{
    private OtherSources _otherSources = OtherSources.None;

    /// <returns>The same instance while the content is unchanged, so that the cached plan stays valid.</returns>
    public OtherSources Observe()
    {
        var otherTrackers = tracker.Sources.All.Where(other => other != tracker).ToList();
        var liveSources = policy.ReconcileUnmanaged
            ? caches.Of(ResourceKinds.Sources).Snapshot
            : ImmutableDictionary<ObjectKey, KubeObject>.Empty;
        var declared = policy.ReconcileUnmanaged ? FindDeclaredSources() : [];
        if (otherTrackers.Count == 0 && liveSources.IsEmpty && declared.Count == 0)
            return OtherSources.None;
        // This comes first, so that a source that recovers in between is not trusted with its previous revision.
        var outdated = otherTrackers.FindAll(IsOutdated);
        var activeRevisions = otherTrackers
            .Select(other => other.Active)
            .OfType<Revision>()
            .ToDictionary(revision => revision.Commit.Source);
        // A source that was never read owns nothing, and a terminating source releases its resources, so neither may
        // block the others. A source from the options has no status, so it is always assumed to own resources.
        var expectedSources = liveSources
            .Values.Where(source => !source.IsTerminating && source.Status.Commit is not null)
            .Select(source => ResourceKinds.ResourceOf(source.Key))
            .Concat(
                otherTrackers
                    .Select(other => other.Key)
                    .Where(key => !liveSources.ContainsKey(ResourceKinds.ObjectOf(key)))
            );
        var unread = expectedSources
            .Distinct()
            .Where(key => key != tracker.Key && !activeRevisions.ContainsKey(key))
            .Order();
        var next = new OtherSources(
            [.. activeRevisions.Values.OrderBy(revision => revision.Commit.Source)],
            [.. unread]
        )
        {
            ReconcilerNamespace = primarySource.Key.Namespace,
            OutdatedSources =
            [
                .. outdated
                    .Select(other => other.Key)
                    .Union(
                        declared
                            .Where(source =>
                                !activeRevisions.ContainsKey(source.Key) || !IsApplied(source, liveSources)
                            )
                            .Select(source => source.Key)
                    )
                    .Order(),
            ],
        };
        return _otherSources = next.IsSame(_otherSources) ? _otherSources : next;
    }

    private static bool IsOutdated(RevisionTracker source) =>
        source.Active is not null && (source.LastError is not null || source.Current is { IsValid: false });

    /// <summary>Returns whether the reconciler tracks the GitSource with the spec that Git declares.</summary>
    private static bool IsApplied(DesiredResource source, ImmutableDictionary<ObjectKey, KubeObject> liveSources) =>
        liveSources.GetValueOrDefault(source.Manifest.Key) is { } live
        && live.Annotation(MetadataKeys.DesiredHash) == source.Hash
        && live.IsStatusCurrent;

    /// <summary>
    /// Returns the other GitSources that any source declares. The commit that adds one can also remove the manifests
    /// that have moved to it.
    /// </summary>
    private List<DesiredResource> FindDeclaredSources() =>
        [
            .. tracker
                .Sources.All.Select(source => source.Active)
                .OfType<Revision>()
                .SelectMany(revision => revision.OfKind(GitSource.KindName))
                .Where(source => source.Key != tracker.Key),
        ];
}

using System.Collections.Immutable;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Kinds.Sources;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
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
        if (otherTrackers.Count == 0 && liveSources.IsEmpty)
            return OtherSources.None;
        var activeRevisions = otherTrackers
            .Select(other => other.Active)
            .OfType<Revision>()
            .ToDictionary(revision => revision.Commit.Source);
        // A source that was never read owns nothing, and a terminating source releases its resources, so neither may
        // block the others. A source from the options has no status, so it is always assumed to own resources.
        var expectedSources = liveSources
            .Values.Where(source => !source.IsTerminating && source.At("status", "commit") is not null)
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
            RejectedSources =
            [
                .. otherTrackers
                    .Where(other => other.Current is { IsValid: false, LastValid: not null })
                    .Select(other => other.Key)
                    .Order(),
            ],
        };
        return _otherSources = next.IsSame(_otherSources) ? _otherSources : next;
    }
}

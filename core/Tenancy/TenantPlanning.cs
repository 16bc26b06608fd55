using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Planning.Incremental;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Tenancy;

/// <summary>Applies the grants of clusters to a full plan. Pure.</summary>
internal static class TenantPlanning
{
    /// <summary>
    /// Returns a planner that blocks each resource that its cluster does not allow, even if it needs no change. Its
    /// results are never stored, so grants need not be inputs of <see cref="IncrementalPlanner"/>. If the cluster is
    /// unknown, the worker waits for it and checks the grant then.
    /// </summary>
    public static ResourcePlanner Wrap(ResourcePlanner planResource, Revision revision, ObservedState observed)
    {
        var planned = new PlannedResources(revision, observed);
        Func<Resource, bool> isLeaving = other => Handovers.IsPruned(other, revision, observed);
        return desired =>
        {
            if (!TenantAccess.IsTenantResource(desired.Value) || desired.Value.TryParentKey() is not { } key)
                return planResource(desired);
            var live = planned.Find(key);
            if (
                (revision.Resources.GetValueOrDefault(key)?.Value ?? live) is not { } cluster
                || TenantAccess.CheckWrite(desired.Value, cluster, observed, planned, isLeaving) is not { } block
            )
                return planResource(desired);
            var difference = ResourceDifference.Of(desired, revision.Commit, observed);
            return difference.Live is { IsTerminating: true } || difference.IsOwnedByOtherSource
                ? planResource(desired)
                : Block(difference, block, live?.Metadata.Generation ?? 0);
        };
    }

    /// <summary>
    /// Blocks an update that revokes a grant while the same source deletes resources that need the grant. The update
    /// could otherwise come first, and their topics and users would remain in Kafka. The deletions of other sources do
    /// not count, so that a tenant cannot delay a revocation.
    /// </summary>
    public static Change BlockEarlyRevocation(
        Change change,
        IReadOnlyList<Change> deletions,
        LiveInventory inventory,
        ObservedState observed
    )
    {
        if (
            change is not { Blocked: null, Desired: { IsUnmanaged: false, Value: var desired } }
            || ResourceKinds.Get(change.Key.Kind) is not IMultiTenantKind
            || new LiveRelatedResources(observed).Find(change.Key) is not { } current
        )
            return change;
        var pruned = deletions
            .Where(deletion =>
                deletion.Blocked is null or { Code: OrderingBlocks.HandoverPending }
                || DeletionDelays.IsWaiting(deletion, observed)
            )
            .Select(deletion => observed.Find(deletion.Key)!);
        var finalizing = inventory.NotInRevision.Where(live => IsFinalizing(live, change.Cause.Commit));
        var pending = pruned
            .Concat(finalizing)
            .Where(live => ResourceKinds.ParentOf(live) == change.Key)
            .Select(LiveRelatedResources.Read)
            .OfType<Resource>()
            // A resource that yields needs its grant no longer, and its successor may need the new one.
            .Where(resource => !resource.IsYielding())
            .Where(resource =>
                TenantAccess.IsEntitledIn(current, resource) && !TenantAccess.IsEntitledIn(desired, resource)
            )
            .Min(resource => resource.Key);
        if (pending is null)
            return change;
        var explanation =
            $"{pending} must be deleted before its grant in spec.tenants is revoked; "
            + "this change will be applied automatically afterward";
        var isDelayed = deletions.Any(deletion =>
            deletion.Key == pending && DeletionDelays.IsWaiting(deletion, observed)
        );
        var reason = isDelayed ? DeletionDelays.Pending : OrderingBlocks.TenantDeletionPending;
        return change with { Blocked = new BlockReason(reason, explanation) };
    }

    /// <summary>
    /// Blocks an update that removes or narrows a grant while clients would keep the access that it gave them. The
    /// worker cannot end that access later, because without the grant nothing proves that a name was the tenant's. An
    /// edit with kubectl is live before it is applied, so the update is compared with the accepted version.
    /// </summary>
    public static Change BlockIneffectiveRevocation(Change change, Revision revision, ObservedState observed)
    {
        if (
            change is not { Blocked: null, Operation: ChangeOperation.Update, Desired.Value: var desired }
            || ResourceKinds.Get(change.Key.Kind) is not IMultiTenantKind shared
            || ManifestRisks.FindApply(change) is null
            || observed.Find(change.Key) is not { } live
        )
            return change;
        // If kubectl has edited a cluster from Git, its earlier grants are unknown.
        var accepted = Acceptance.Of(live).FindVersion(live);
        if (accepted is not null && !TenantRisks.Between(shared.TenantsOf(accepted), shared.TenantsOf(desired)).Any())
            return change;
        var related = new LiveRelatedResources(observed);
        var remaining = (
            from kind in ResourceKinds.All
            where kind is ITenantKind
            from resource in related.InAllNamespaces(kind.Name)
            where ((ITenantKind)kind).HasGivenAccess(resource) && !resource.IsYielding()
            where TenantAccess.IsTenantResource(resource) && resource.TryParentKey() == change.Key
            where HasKeptName((ITenantKind)kind, resource) && ExceedsNewGrant(resource)
            select resource.Key
        ).Min();
        if (remaining is null)
            return change;
        var explanation =
            $"the clients of {remaining} would keep access that spec.tenants no longer grants: delete that resource, "
            + "or remove its ACLs outside the new prefixes";
        return change with { Blocked = new BlockReason(TenantAccess.AccessRemains, explanation) };

        bool HasKeptName(ITenantKind kind, Resource resource) =>
            accepted is null
                ? kind.FindWithSameName(resource, related)
                    .All(other => TenantAccess.IsTenantResource(other) || IsUnadopted(other))
                : TenantAccess.CheckWrite(resource, accepted, observed, related, IsUnadopted) is null;

        static bool IsUnadopted(Resource other) => other is IServerObject { AdoptedName: null };

        // An update in the same commit may need the new prefixes, so it cannot come first.
        bool ExceedsNewGrant(Resource resource)
        {
            var next = revision.Resources.GetValueOrDefault(resource.Key)?.Value ?? resource;
            return !TenantAccess.IsEntitledIn(desired, resource)
                || TenantAccess.CheckLimits(next, desired, related).Any();
        }
    }

    private static bool IsFinalizing(KubeObject live, Commit commit) =>
        live.IsTerminating
        && live.Label(MetadataKeys.Source) == commit.SourceLabel
        && TeardownFinalizer.IsSetOn(live)
        && !PropagatedDeletions.IsPending(live)
        && !DeletionProtection.IsEnabled(live);

    /// <summary>
    /// Returns a change without anything from Kafka, because the name may belong to another team. Its id differs from
    /// that of every request, and from that of an earlier block.
    /// </summary>
    public static Change Block(ResourceDifference difference, BlockReason block, long clusterGeneration)
    {
        var desired = difference.Desired;
        var id = Planner.Hash([
            desired.IsUnmanaged ? "" : difference.Commit.Sha,
            desired.Key.ToString(),
            desired.Hash,
            difference.Live?.Uid ?? "",
            clusterGeneration.ToString(CultureInfo.InvariantCulture),
            block.Explanation,
        ]);
        return (difference with { ChangeId = id }).ToChange([], ExternalDifferences.None, block);
    }

    /// <summary>
    /// Finds live resources by key. An index also contains the resources of the revision, in place of their live
    /// versions, so that a limit applies to a commit as a whole.
    /// </summary>
    private sealed class PlannedResources(Revision revision, ObservedState observed) : IRelatedResources
    {
        private readonly LiveRelatedResources _live = new(observed);
        private readonly Dictionary<string, RelatedResourceSet> _byKind = new(StringComparer.Ordinal);

        public Resource? Find(ResourceKey key) => _live.Find(key);

        public IEnumerable<T> FindByIndex<T>(ResourceIndex<T> index, string @namespace, string key)
            where T : Resource
        {
            var kind = typeof(T).Name;
            if (!_byKind.TryGetValue(kind, out var resources))
            {
                var desired = revision.Resources.Values.Select(resource => resource.Value).Where(value => value is T);
                resources = new RelatedResourceSet(desired.Concat(_live.InAllNamespaces(kind)), isComplete: true);
                _byKind[kind] = resources;
            }

            return resources.FindByIndex(index, @namespace, key);
        }
    }
}

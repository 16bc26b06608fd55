using GitOpsKafka.Core.Kinds.Clusters.Quotas;

namespace GitOpsKafka.Core.Kinds.ExternalClusters;

/// <summary>Applies the mode and the ownership of an external cluster to its <c>spec.quotas</c>. Pure.</summary>
internal static class ExternalQuotas
{
    /// <returns>Null if the quotas need no change.</returns>
    public static Change? Plan(ResourceDifference difference, ExternalKafkaCluster cluster, ObservedState observed)
    {
        var all = QuotaPlanning.Plan(difference, cluster, observed);
        if (ServerPolicy.Of(cluster).IsReadOnly)
            return PlanObservation(
                difference,
                all.FindAll(quota => quota is { IsKnownToDiffer: true, IsRemoval: false })
            );

        var owned = all.FindAll(quota => IsOwned(cluster, quota));
        // The drift of an entry that is no longer owned must not delay other work.
        var isIdle = owned.Count == 0 && !difference.MustApply;
        var foreign = all.Find(quota => !IsOwned(cluster, quota) && !quota.IsRemoval && (isIdle || !quota.IsDrift));
        if (foreign is not null)
        {
            var explanation =
                $"the quota of {foreign.Entity.Describe()} can limit users outside spec.ownership.userPrefixes; "
                + "name an owned user in that entry of spec.quotas, or remove the entry or the prefixes";
            return ToChange(difference, [.. owned, foreign], new BlockReason(ExternalReasons.NotOwned, explanation));
        }

        return owned.Count == 0 ? null : ToChange(difference, owned, blocked: null);
    }

    /// <summary>Returns the health of a connected cluster whose quotas are not set, and otherwise null.</summary>
    /// <param name="failure">Why the last change has failed; null if it has not.</param>
    public static Health? FindHealth(ExternalKafkaCluster cluster, KubeObject live, BlockReason? failure)
    {
        var next = QuotaPlanning.FindUnconfirmed(cluster, live).Find(quota => IsOwned(cluster, quota));
        if (next is null || ServerPolicy.Of(cluster).IsReadOnly)
            return null;
        return failure is null
            ? new Health.Progressing(ExternalReasons.QuotasNotSet, $"waiting to {next.Describe()}")
            : new Health.Stalled(ExternalReasons.QuotasNotSet, $"failed to {next.Describe()}: {failure.Explanation}");
    }

    /// <summary>A quota without a user name applies to all users.</summary>
    private static bool IsOwned(ExternalKafkaCluster cluster, SetClientQuota quota) =>
        cluster.Spec.Ownership is not { UserPrefixes: not null } names
        || (quota.Entity.User?.Value is { } user && names.HasUser(user));

    private static Change? PlanObservation(ResourceDifference difference, List<SetClientQuota> differing)
    {
        if (differing.Count == 0 || difference.MustApply || ApplyRejection.IsReported(difference.Live))
            return null;
        var more = differing.Count > 1 ? $" and {differing.Count - 1} more" : "";
        var explanation =
            $"Kafka differs from spec.quotas for {differing[0].Entity.Describe()}{more}, and the mode is Observe; "
            + "update the manifest or Kafka, or set spec.mode to Manage";
        var drift = differing.ConvertAll(quota => quota with { IsDrift = true });
        return ToChange(difference, drift, new BlockReason(ObserveMode.BlockCode, explanation));
    }

    private static Change ToChange(ResourceDifference difference, List<SetClientQuota> effects, BlockReason? blocked)
    {
        // A new manifest shows the limits that it replaces. Once it is applied, each delta counts as drift.
        var deltas = effects
            .Where(quota => difference.IsManifestApplied ? quota.IsDrift : quota.IsKnownToDiffer)
            .Select(quota => quota.ToDelta());
        var occurrences = blocked is null ? QuotaPlanning.OccurrencesOf(difference, effects) : [];
        return difference.ToChange(effects, ExternalDifferences.None.With(deltas).WithVersions(occurrences), blocked);
    }
}

using GitOpsKafka.Core.Kinds.Clusters.Monitoring;

namespace GitOpsKafka.Core.Kinds.Clusters.Quotas;

/// <summary>Compares <c>spec.quotas</c> with <see cref="ManagedQuotas"/> and, if observed, Kafka. Pure.</summary>
public static class QuotaPlanning
{
    public static bool AreDeclaredIn(KubeObject live) => live.At("spec", "quotas") is not null;

    internal static bool IsObserved(KubeObject live, ObservedState observed) =>
        !AreDeclaredIn(live) || observed.ViewsOf<QuotasView>().ContainsKey(ResourceKinds.ResourceOf(live.Key));

    internal static List<SetClientQuota> Plan(
        ResourceDifference difference,
        IClusterWithQuotas cluster,
        ObservedState observed
    )
    {
        var view = observed.ViewsOf<QuotasView>().GetValueOrDefault(cluster.Key);
        var isSameCluster = view?.ClusterId == difference.Live?.Status.ClusterId;
        var effects = Compare(cluster, difference.Live, isSameCluster ? view : null);
        if (view is not null && isSameCluster)
            effects.AddRange(FindUnrecordedRemovals(difference, cluster, view));
        return effects;
    }

    /// <summary>
    /// Distinguishes each loss of the status, after which the same commit adopts the same quotas again. Such a loss also
    /// resets the time of the condition.
    /// </summary>
    internal static IEnumerable<string> OccurrencesOf(ResourceDifference difference, List<SetClientQuota> effects) =>
        effects.Count > 0
        && !difference.MustApply
        && ManagedQuotas.Of(difference.Live).IsEmpty
        && difference.Live!.ConditionSince("Ready") is { } since
            ? [since.ToString("O", CultureInfo.InvariantCulture)]
            : [];

    /// <summary>Returns the writes that the live spec needs and that Kafka has not confirmed.</summary>
    internal static List<SetClientQuota> FindUnconfirmed(IClusterWithQuotas cluster, KubeObject live) =>
        Compare(cluster, live, view: null);

    internal static Dictionary<QuotaEntity, QuotaLimits> LimitsOf(IReadOnlyList<ClientQuota>? quotas) =>
        (quotas ?? [])
            .Where(quota => quota is not null && ClientQuotaChecks.FindProblem(quota) is null)
            .DistinctBy(quota => quota.ToEntity())
            .ToDictionary(quota => quota.ToEntity(), quota => quota.ToLimits());

    /// <summary>
    /// After a loss of the status, a quota is known to be the cluster's only if the previous spec has managed it, and
    /// Kafka has exactly those limits.
    /// </summary>
    private static IEnumerable<SetClientQuota> FindUnrecordedRemovals(
        ResourceDifference difference,
        IClusterWithQuotas cluster,
        QuotasView view
    )
    {
        // The worker has never set a quota that kubectl has added to a resource from Git.
        var previous =
            difference.Previous is { } old
            && (difference.Desired.IsUnmanaged || FieldOwners.IsAppliedByUs(old, "spec.quotas"))
                ? LiveRelatedResources.Read(old)
                : null;
        if (
            previous is not IClusterWithQuotas managed
            || ServerPolicy.Of(previous).IsReadOnly
            || !ManagedQuotas.Of(difference.Live).IsEmpty
        )
            return [];
        var desired = LimitsOf(cluster.Quotas);
        return from quota in LimitsOf(managed.Quotas)
            where !desired.ContainsKey(quota.Key) && view.LimitsOf(quota.Key) == quota.Value
            select new SetClientQuota(quota.Key, QuotaLimits.None, quota.Value);
    }

    private static List<SetClientQuota> Compare(IClusterWithQuotas cluster, KubeObject? live, QuotasView? view)
    {
        // Until its migration, the record is incomplete, and drift would look like a new quota.
        if (live?.Annotation(MetadataKeys.Prefix + ManagedQuotas.Field) is not null)
            return [];
        var (desired, states) = (LimitsOf(cluster.Quotas), ManagedQuotas.Of(live));
        var effects = new List<SetClientQuota>();
        foreach (var entity in desired.Keys.Union(states.Keys).OrderBy(key => key.Describe(), StringComparer.Ordinal))
        {
            var limits = desired.GetValueOrDefault(entity) ?? QuotaLimits.None;
            var effect = new SetClientQuota(entity, limits, view?.LimitsOf(entity));
            if (!states.TryGetValue(entity, out var state))
                effects.Add(effect with { IsAdoption = effect.Actual == limits });
            else if (state != ManagedQuotas.StateOf(limits))
                effects.Add(effect);
            else if (effect.IsKnownToDiffer)
                effects.Add(effect with { IsDrift = true });
        }

        return effects;
    }
}

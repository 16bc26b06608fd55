using GitOpsKafka.Contracts;
using GitOpsKafka.Platform.Kinds.Clusters.Monitoring;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Quotas;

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
        return Compare(cluster, difference.Live, isSameCluster ? view : null);
    }

    /// <summary>Returns the writes that the live spec needs and that Kafka has not confirmed.</summary>
    internal static List<SetClientQuota> FindUnconfirmed(IClusterWithQuotas cluster, KubeObject live) =>
        Compare(cluster, live, view: null);

    internal static Dictionary<QuotaEntity, QuotaLimits> LimitsOf(IReadOnlyList<ClientQuota>? quotas) =>
        (quotas ?? [])
            .Where(quota => quota is not null && ClientQuotaChecks.FindProblem(quota) is null)
            .DistinctBy(quota => quota.ToEntity())
            .ToDictionary(quota => quota.ToEntity(), quota => quota.ToLimits());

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

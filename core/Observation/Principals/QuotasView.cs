namespace GitOpsKafka.Core.Observation.Principals;

/// <summary>All client quotas of a cluster. Immutable.</summary>
/// <param name="ClusterId">The ID of the cluster that responded.</param>
public sealed record QuotasView(string ClusterId, ImmutableDictionary<QuotaEntity, QuotaLimits> Quotas)
{
    public QuotaLimits LimitsOf(QuotaEntity entity) => Quotas.GetValueOrDefault(entity) ?? QuotaLimits.None;

    public bool Equals(QuotasView? other) =>
        ClusterId == other?.ClusterId && ViewEquality.AreEqual(Quotas, other.Quotas);

    public override int GetHashCode() => HashCode.Combine(ClusterId, Quotas.Count);
}

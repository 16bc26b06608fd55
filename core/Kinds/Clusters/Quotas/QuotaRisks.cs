namespace GitOpsKafka.Core.Kinds.Clusters.Quotas;

/// <summary>Rates changes of quotas. Pure.</summary>
internal static class QuotaRisks
{
    public static Hazard LowerQuota { get; } = new(RiskClass.Availability, "a lower quota");

    /// <summary>
    /// Rates <c>spec.quotas</c>. The clients of a removed limit fall back to a default, which may be lower.
    /// </summary>
    public static IEnumerable<Hazard> Between(IReadOnlyList<ClientQuota>? previous, IReadOnlyList<ClientQuota>? desired)
    {
        var (before, after) = (QuotaPlanning.LimitsOf(previous), QuotaPlanning.LimitsOf(desired));
        var isLowered = after.Any(quota =>
            IsStricter(before.GetValueOrDefault(quota.Key, QuotaLimits.None), quota.Value)
        );
        var fallsBack = before.Any(quota =>
            after.GetValueOrDefault(quota.Key, QuotaLimits.None) is var own
            && after.Any(other =>
                other.Key != quota.Key && IsStricter(quota.Value, Removed(quota.Value, own, other.Value))
            )
        );
        return isLowered || fallsBack ? [LowerQuota] : [];
    }

    /// <summary>Rates a write by the limits that it replaces in Kafka, which no manifest may have had.</summary>
    public static IEnumerable<Hazard> Of(Effect effect) =>
        effect is SetClientQuota { Actual: { } actual } quota && IsStricter(actual, quota.Limits) ? [LowerQuota] : [];

    /// <summary>A missing quota counts as unlimited.</summary>
    public static bool IsStricter(QuotaLimits before, QuotaLimits after) =>
        after.ProducerByteRate < (before.ProducerByteRate ?? long.MaxValue)
        || after.ConsumerByteRate < (before.ConsumerByteRate ?? long.MaxValue)
        || after.RequestPercentage < (before.RequestPercentage ?? double.MaxValue)
        || after.ControllerMutationRate < (before.ControllerMutationRate ?? double.MaxValue)
        || after.ConnectionCreationRate < (before.ConnectionCreationRate ?? int.MaxValue);

    /// <summary>Returns the fallback's values for the limits that an entity had and no longer has.</summary>
    private static QuotaLimits Removed(QuotaLimits before, QuotaLimits after, QuotaLimits fallback)
    {
        return new QuotaLimits
        {
            ProducerByteRate = Pick(limits => limits.ProducerByteRate),
            ConsumerByteRate = Pick(limits => limits.ConsumerByteRate),
            RequestPercentage = Pick(limits => limits.RequestPercentage),
            ControllerMutationRate = Pick(limits => limits.ControllerMutationRate),
            ConnectionCreationRate = Pick(limits => limits.ConnectionCreationRate),
        };

        T? Pick<T>(Func<QuotaLimits, T?> limit)
            where T : struct => limit(before) is not null && limit(after) is null ? limit(fallback) : null;
    }
}

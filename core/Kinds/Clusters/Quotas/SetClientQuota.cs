namespace GitOpsKafka.Core.Kinds.Clusters.Quotas;

/// <summary>Replaces all limits of one entry of <c>spec.quotas</c>, or removes them. Immutable.</summary>
/// <param name="Actual">The limits in Kafka; null if they are unknown.</param>
public sealed record SetClientQuota(QuotaEntity Entity, QuotaLimits Limits, QuotaLimits? Actual)
    : Effect,
        IServerConfigEffect
{
    /// <summary>Whether Kafka has had these limits, and someone has changed them since.</summary>
    public bool IsDrift { get; init; }

    /// <summary>Whether Kafka already has the limits of a new entry, which is then only recorded.</summary>
    public bool IsAdoption { get; init; }

    public bool IsRemoval => Limits == QuotaLimits.None;

    public override RiskClass Risk => RiskClass.Safe;

    internal bool IsKnownToDiffer => Actual is not null && Actual != Limits;

    public override string Describe() =>
        IsRemoval ? $"remove the quotas of {Entity.Describe()}"
        : IsAdoption ? $"adopt the quotas of {Entity.Describe()}, which Kafka already has"
        : $"set the quotas of {Entity.Describe()} to {Limits}";

    internal FieldDelta ToDelta() =>
        Comparison.Delta($"kafka.quotas[{Entity.Describe()}]", Actual?.ToString(), Limits.ToString());
}

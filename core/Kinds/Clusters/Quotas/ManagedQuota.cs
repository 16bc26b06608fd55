using System.ComponentModel;

namespace GitOpsKafka.Core.Kinds.Clusters.Quotas;

/// <summary>One entry of <see cref="ManagedQuotas"/>. Immutable.</summary>
public sealed record ManagedQuota
{
    [Description("The user of the entry in spec.quotas.")]
    public string? User { get; init; }

    [Description("The client ID of the entry in spec.quotas.")]
    public string? ClientId { get; init; }

    [Description("The IP address of the entry in spec.quotas.")]
    public string? Ip { get; init; }

    [Description("A hash of the limits that Kafka has confirmed, or pending.")]
    public string? State { get; init; }

    public QuotaEntity ToEntity() => ClientQuota.EntityOf(User, ClientId, Ip);
}

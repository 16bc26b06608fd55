namespace GitOpsKafka.Core.Kinds.Clusters.Quotas;

/// <summary>
/// The record in the status that lists the quota entities that a cluster resource has declared, so that the worker
/// removes only those. It also has a hash of the limits that Kafka has confirmed, to separate drift from unfinished
/// work. Without the record, the worker sets the declared quotas again. It then removes only those that the previous
/// spec has declared with the limits that Kafka has. Pure.
/// </summary>
public static class ManagedQuotas
{
    public const string Field = "quotas";

    public const string FieldDescription = "The entries of spec.quotas that the worker has set and not yet removed.";

    /// <summary>The state of an entity that may have any limits.</summary>
    public const string Pending = "pending";

    /// <summary>Returns the state of each recorded entity.</summary>
    public static ImmutableDictionary<QuotaEntity, string> Of(KubeObject? live) =>
        StatesOf(live?.Status.Read<ManagedQuota[]>(Field) ?? []);

    /// <summary>
    /// A cluster cannot declare the quota of a named user, so such an entry is not from a worker, and must not remove
    /// that quota.
    /// </summary>
    public static ImmutableDictionary<QuotaEntity, string> StatesOf(IEnumerable<ManagedQuota> entries) =>
        entries
            .Where(entry => entry is { User: null or ClientQuota.Default } or { ClientId: not null })
            .DistinctBy(entry => entry.ToEntity())
            .ToImmutableDictionary(entry => entry.ToEntity(), entry => entry.State ?? Pending);

    /// <summary>Returns the state of an entity whose limits Kafka has confirmed.</summary>
    public static string StateOf(QuotaLimits limits) => TextHash.Of(limits.ToString())[..16];

    /// <summary>Returns the value of the field, in a stable order.</summary>
    public static List<ManagedQuota> ToRecord(IReadOnlyDictionary<QuotaEntity, string> states) =>
        [
            .. from state in states.OrderBy(entry => entry.Key.Describe(), StringComparer.Ordinal)
            let names = ClientQuota.Of(state.Key, QuotaLimits.None)
            select new ManagedQuota
            {
                User = names.User,
                ClientId = names.ClientId,
                Ip = names.Ip,
                State = state.Value,
            },
        ];

    /// <summary>Returns the record that a cluster has once its quotas are set.</summary>
    internal static List<ManagedQuota> AssumeConfirmed(IClusterWithQuotas cluster) =>
        ToRecord(
            QuotaPlanning.LimitsOf(cluster.Quotas).ToDictionary(quota => quota.Key, quota => StateOf(quota.Value))
        );
}

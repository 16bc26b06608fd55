using System.Net;

namespace GitOpsKafka.Core.Kinds.Clusters.Quotas;

/// <summary>Checks of <c>spec.quotas</c>. Source: Kafka's <c>ClientQuotaControlManager</c>.</summary>
public static class ClientQuotaChecks
{
    /// <summary>Returns why a manifest cannot declare the quota, or null if it can.</summary>
    public static string? FindProblem(ClientQuota quota)
    {
        var limits = quota.ToLimits();
        if (quota is { User: null, ClientId: null, Ip: null })
            return "needs a user, a clientId or an ip";
        if (quota is { User: not (null or ClientQuota.Default), ClientId: null })
            return "the quotas of a named user belong in its KafkaUser";
        if (!IsByteRate(quota.ProducerByteRate) || !IsByteRate(quota.ConsumerByteRate))
            return "a byte rate must be a whole number above 0, such as 500000 or 10Mi";
        if (limits == QuotaLimits.None)
            return "needs at least one limit";
        return quota.Ip is null ? FindClientProblem(quota) : FindAddressProblem(quota, limits);
    }

    internal static Rule For<T>(string id)
        where T : Resource, IClusterWithQuotas =>
        Rule.State<T>(
            id,
            Severity.Deny,
            "Each quota names its clients once, and has limits that Kafka accepts for them",
            "Kafka rejects other quotas, and two entries for the same clients would overwrite each other.",
            (cluster, _) => Check(cluster.Quotas)
        );

    private static IEnumerable<Finding> Check(IReadOnlyList<ClientQuota>? quotas)
    {
        var seen = new HashSet<QuotaEntity>();
        foreach (var (index, quota) in (quotas ?? []).Index().Where(entry => entry.Item is not null))
        {
            var problem = seen.Add(quota.ToEntity()) ? FindProblem(quota) : "an earlier entry names the same clients";
            if (problem is not null)
                yield return Finding.Forbidden(FieldPath.Spec.Field("quotas").Index(index), problem);
        }
    }

    private static bool IsByteRate(ConfigValue? rate) =>
        rate is null || (Quantity.TryParse(rate.Text, out var bytes) && bytes.Value > 0 && bytes.Value % 1 == 0);

    private static string? FindClientProblem(ClientQuota quota)
    {
        if (quota.ConnectionCreationRate is not null)
            return "only an ip has a connectionCreationRate";

        return new[] { quota.RequestPercentage, quota.ControllerMutationRate }.Any(rate =>
            rate is <= 0 or > ClientQuota.MaxRate
        )
            ? $"a limit must be above 0 and at most {ClientQuota.MaxRate}"
            : null;
    }

    private static string? FindAddressProblem(ClientQuota quota, QuotaLimits limits)
    {
        if (quota is not { User: null, ClientId: null })
            return "an ip cannot be combined with a user or a clientId";
        if (quota.Ip != ClientQuota.Default && !IPAddress.TryParse(quota.Ip, out _))
            return $"ip must be an IP address or {ClientQuota.Default}";
        if (limits with { ConnectionCreationRate = null } != QuotaLimits.None)
            return "an ip has only a connectionCreationRate";
        return limits.ConnectionCreationRate is <= 0 or > ClientQuota.MaxRate
            ? $"connectionCreationRate must be from 1 to {ClientQuota.MaxRate}"
            : null;
    }
}

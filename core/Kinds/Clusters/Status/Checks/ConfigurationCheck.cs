using GitOpsKafka.Core.Kinds.Clusters.Replication;
using GitOpsKafka.Core.Kinds.Clusters.Security;

namespace GitOpsKafka.Core.Kinds.Clusters.Status.Checks;

/// <summary>
/// Reports the first of these: ACLs that are not enforced yet, super users that a token can name, and the internal
/// topics that depend on one of several brokers. Pure.
/// </summary>
public static class ConfigurationCheck
{
    public const string Type = "ConfigurationHealthy";

    /// <returns>Null if no fault is known.</returns>
    public static CheckResult? Evaluate(KafkaCluster cluster)
    {
        if (SecurityPhases.IsStillOpen(cluster))
            return CheckResult.Unhealthy(
                Type,
                "AuthorizationNotEnforced",
                "every client that can connect may do everything, because spec.authorization is not enforced yet"
            );
        if (cluster.Status?.InternalPrincipals is not null && PrincipalIsolation.OAuthListenersOf(cluster).Any())
            return CheckResult.Unhealthy(
                Type,
                "InternalPrincipalsNotIsolated",
                "a token with the name of an internal principal is a super user; "
                    + "set spec.isolateInternalPrincipals to true"
            );
        return CheckInternalTopics(cluster);
    }

    private static CheckResult? CheckInternalTopics(KafkaCluster cluster)
    {
        var single = (cluster.Status?.InternalTopics ?? []).Where(topic => topic.ReplicationFactor == 1).ToList();
        return cluster.BrokerCount() > 1 && single.Count > 0
            ? CheckResult.Unhealthy(
                Type,
                "InternalTopicsNotReplicated",
                $"the partitions of {string.Join(", ", single.Select(topic => topic.Name))} have one replica, so the "
                    + $"failure of one broker stops their clients; raise {InternalTopics.OffsetsFactor} and the "
                    + "replication factors of the other internal topics in spec.config"
            )
            : null;
    }
}

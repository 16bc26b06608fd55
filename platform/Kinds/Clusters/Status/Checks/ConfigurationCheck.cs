using GitOpsKafka.Platform.Kinds.Clusters.Certificates;
using GitOpsKafka.Platform.Kinds.Clusters.Planning;
using GitOpsKafka.Platform.Kinds.Clusters.Replication;
using GitOpsKafka.Platform.Kinds.Clusters.Security;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Rendering;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Platform.Kinds.Clusters.Status.Checks;

/// <summary>
/// Reports the first of these: ACLs that are not enforced yet, each <see cref="PendingFix"/> with the command that restarts
/// the affected nodes, and the internal topics that depend on one of several brokers. Pure.
/// </summary>
public static class ConfigurationCheck
{
    public const string Type = "ConfigurationHealthy";

    private const string NotEnforced = "AuthorizationNotEnforced";

    /// <param name="certificates">The state of the certificates, or null if they have not been read yet.</param>
    /// <returns>Null if no fault is known.</returns>
    public static CheckResult? Evaluate(
        KafkaCluster cluster,
        ClusterNodes nodes,
        CertificateHealth? certificates,
        ObservedState observed
    )
    {
        if (SecurityPhases.IsStillOpen(cluster))
            return CheckResult.Unhealthy(
                Type,
                NotEnforced,
                "every client that can connect may do everything, because spec.authorization is not enforced yet"
            );

        // A worker that has just started must not clear the condition.
        if (
            certificates is null
            && cluster.Spec.InternalTls
            && cluster.Status?.Conditions?.FirstOrDefault(condition => condition.Type == Type)
                is { Reason: not NotEnforced } previous
        )
            return new CheckResult(Type, previous.Status, previous.Reason, previous.Message);
        var fixes = (certificates?.PendingFixes ?? []).Concat(TieringTimeoutFix.FindPending(cluster, observed));
        var affected = (
            from fix in fixes
            from node in nodes.Nodes
            where fix.PodUids.Contains(node.Pod.Uid)
            select (fix.Fault, node.Pod.Name)
        ).ToList();
        if (affected.Count == 0)
            return CheckInternalTopics(cluster);
        var faults = affected.Select(entry => entry.Fault).Distinct(StringComparer.Ordinal);
        var pods = affected.Select(entry => entry.Name).Distinct(StringComparer.Ordinal);
        return CheckResult.Unhealthy(
            Type,
            "RestartRequired",
            $"nodes {string.Join(", and ", faults)}; to fix that with a rolling restart, run: "
                + $"kubectl annotate pods --namespace {cluster.Metadata.Namespace} --overwrite "
                + $"{string.Join(' ', pods)} {NodeAnnotations.RestartReason}=fix"
        );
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

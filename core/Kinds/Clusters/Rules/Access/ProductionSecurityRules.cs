using GitOpsKafka.Core.Kinds.Clusters.Listeners;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Access;

/// <summary>
/// KC-184: the security of a production cluster. It only warns, because the manifest has chosen each open value.
/// </summary>
internal static class ProductionSecurityRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-184",
            Severity.Warn,
            "With the production profile, a cluster has TLS, authentication and authorization",
            "Otherwise anyone who can reach a broker can read, write and delete every topic.",
            (cluster, _) => cluster.Spec.Profile == ClusterProfile.Production ? Check(cluster.Spec) : []
        ),
    ];

    private static IEnumerable<Finding> Check(KafkaClusterSpec spec)
    {
        var listeners = FieldPath.Spec.Field("listeners");
        if (!spec.InternalTls)
            yield return Finding.FieldRemark(
                FieldPath.Spec.Field("internalTls"),
                "the internal ports have no TLS or authentication; set it to true when you create the cluster"
            );
        if (spec.Authorization is null)
            yield return Finding.FieldRemark(
                FieldPath.Spec.Field("authorization"),
                "every client may read, write and delete every topic; set it to {type: simple}, and give users ACLs"
            );
        foreach (var (index, listener) in (spec.Listeners ?? []).Index())
        {
            // KC-039 covers external listeners, and KC-041 covers clusters with authorization.
            if (listener is { Tls: false, Type: ListenerType.Internal })
                yield return Finding.FieldRemark(
                    listeners.Index(index).Field("tls"),
                    "records would cross the network in clear text; set it to true"
                );
            if (listener is { Authentication: null } && spec.Authorization is null)
                yield return Finding.FieldRemark(
                    listeners.Index(index).Field("authentication"),
                    "the listener admits anonymous clients; set a type, such as mtls"
                );
        }
    }
}

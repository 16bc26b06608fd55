using GitOpsKafka.Core.Kinds.Clusters.Rules.Access;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>
/// KC-190 to KC-192: a cluster is ephemeral or open only if its manifest says so. The CRD does not require these
/// fields, because the API server would then reject every update of a live cluster that lacks them.
/// </summary>
internal static class ExplicitChoiceRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-190",
            Severity.Deny,
            "Every group of nodes declares volumes or ephemeral storage",
            "Nodes without volumes lose their data whenever their pods are recreated, so a forgotten line must not "
                + "select that.",
            (cluster, _) => CheckStorage(cluster)
        ),
        Rule.State<KafkaCluster>(
            "KC-191",
            Severity.Deny,
            "A cluster declares internalTls, authorization and listeners, and each listener tls and authentication",
            "Without them, anyone who can reach a broker can read, write and delete every topic, so a forgotten line "
                + "must not select that.",
            (cluster, input) => CheckCluster(cluster.Spec, input).Concat(CheckListeners(cluster, input))
        ),
        Rule.State<KafkaCluster>(
            "KC-192",
            Severity.Deny,
            "Ephemeral storage and the type none have no other options",
            "The options would suggest that the cluster keeps its data or checks its clients.",
            (cluster, _) => CheckContradictions(cluster)
        ),
    ];

    /// <summary>The message names a pool, so that a live pool without the field does not excuse another one.</summary>
    private static IEnumerable<Finding> CheckStorage(KafkaCluster cluster) =>
        from nodes in NodeGroup.Of(cluster, role => role.DeclaredStorage is null)
        let data = nodes.Role is BrokerPoolSpec pool ? $"the data of pool {Print.Value(pool.Name ?? "")}" : "the data"
        select Finding.Required(
            nodes.StoragePath,
            $"write `storage: {{volumes: [{{id: 0, size: {(nodes.IsBroker ? "100Gi" : "10Gi")}}}]}}` to keep {data}, "
                + "or `storage: {ephemeral: true}` to lose it whenever a pod is recreated"
        );

    private static IEnumerable<Finding> CheckCluster(KafkaClusterSpec spec, RuleInput input)
    {
        if (IsOmitted(spec.DeclaredInternalTls, input))
            yield return Finding.Required(
                FieldPath.Spec.Field("internalTls"),
                "write `internalTls: true` to encrypt and authenticate the traffic between nodes, "
                    + "or `internalTls: false` to leave their ports open"
            );
        if (spec.DeclaredAuthorization is null)
            yield return Finding.Required(
                FieldPath.Spec.Field("authorization"),
                "write `authorization: {type: simple}` to enforce ACLs, "
                    + "or `authorization: {type: none}` to allow every client everything"
            );
        if (spec.Listeners is not { Count: > 0 })
            yield return Finding.Required(
                FieldPath.Spec.Field("listeners"),
                "write `listeners: [{name: tls, port: 9093, tls: true, authentication: {type: mtls}}]` to require "
                    + "certificates, or `listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none}}]` "
                    + "to admit every client"
            );
    }

    /// <summary>A live listener without the fields stays valid only while it keeps its name and its type.</summary>
    private static IEnumerable<Finding> CheckListeners(KafkaCluster cluster, RuleInput input) =>
        from entry in ListenerRules.ListenersOf(cluster)
        from finding in CheckListener(entry, input)
        select finding.WithHiddenValue($"{entry.Listener.Name} {entry.Listener.Type}");

    private static IEnumerable<Finding> CheckListener(ListenerEntry entry, RuleInput input)
    {
        if (IsOmitted(entry.Listener.DeclaredTls, input))
            yield return Finding.Required(
                entry.Path.Field("tls"),
                "write `tls: true` to encrypt the connections, or `tls: false` to send records in clear text"
            );
        if (entry.Listener.DeclaredAuthentication is null)
            yield return Finding.Required(
                entry.Path.Field("authentication"),
                "write `authentication: {type: mtls}` or `authentication: {type: scram-sha-512}` to identify clients, "
                    + "or `authentication: {type: none}` to admit anonymous clients"
            );
    }

    /// <summary>
    /// The CRD of version 0.2.0 stored false for an omitted field. A live false therefore counts as omitted, which
    /// keeps the manifest of such a cluster valid.
    /// </summary>
    private static bool IsOmitted(bool? value, RuleInput input) => value is null || (value == false && input.IsLive);

    private static IEnumerable<Finding> CheckContradictions(KafkaCluster cluster)
    {
        foreach (var nodes in NodeGroup.Of(cluster, role => role.DeclaredStorage is { Ephemeral: true }))
        {
            if (nodes.Role.DeclaredStorage is not { DeclaredVolumes: null, MetadataVolume: null })
                yield return Finding.Forbidden(
                    nodes.StoragePath.Field("ephemeral"),
                    "cannot be combined with volumes or metadataVolume; remove one of them"
                );
        }

        if (
            cluster.Spec.DeclaredAuthorization
            is { Type: AuthorizationType.None }
                and not {
                    ClassName: null,
                    PrincipalBuilderClass: null,
                    PermissiveUntilApproved: null or false,
                    SuperUsers: null or [],
                }
        )
            yield return HasNoOptions(FieldPath.Spec.Field("authorization"));

        foreach (var entry in ListenerRules.ListenersOf(cluster))
        {
            if (
                entry.Listener.DeclaredAuthentication
                is { Type: ListenerAuthenticationType.None }
                    and not { Oauth: null, Config: null }
            )
                yield return HasNoOptions(entry.Path.Field("authentication"));
        }
    }

    private static Finding HasNoOptions(FieldPath path) =>
        Finding.Forbidden(path, "the type none has no options; remove them, or choose another type");
}

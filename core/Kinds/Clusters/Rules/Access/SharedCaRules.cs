using static GitOpsKafka.Core.Kinds.Clusters.Certificates.ClusterCertificates;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Access;

/// <summary>KC-183: a user-provided cluster CA serves only one purpose.</summary>
internal static class SharedCaRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-183",
            Severity.Deny,
            "With internalTls, the cluster CA is not shared",
            "The internal ports accept every certificate of that CA, and some names are super users there.",
            (cluster, input) => CheckNotShared(cluster, input).Concat(CheckNotBorrowed(cluster, input))
        ),
    ];

    private static IEnumerable<Finding> CheckNotShared(KafkaCluster cluster, RuleInput input)
    {
        if (!cluster.Spec.InternalTls || SecretOf(cluster, ClusterSecretAnnotation) is not { } secret)
            return [];
        var others =
            from other in input.Related.ActiveSiblings(cluster)
            where
                SecretOf(other, ClusterSecretAnnotation) == secret || SecretOf(other, ClientsSecretAnnotation) == secret
            select $"a CA of cluster {Print.Value(other.Metadata.Name)}";
        var uses = SecretOf(cluster, ClientsSecretAnnotation) == secret ? others.Append("the clients CA") : others;
        return uses.Order(StringComparer.Ordinal)
            .Select(use =>
                Finding.Forbidden(
                    FieldPath.Metadata.Field("annotations").Key(ClusterSecretAnnotation),
                    $"is also {use}, whose certificates the internal ports would accept; provide a separate CA"
                )
            );
    }

    /// <summary>Reports the remaining uses of another cluster's CA, because kubectl changes one cluster at a time.</summary>
    private static IEnumerable<Finding> CheckNotBorrowed(KafkaCluster cluster, RuleInput input) =>
        from annotation in cluster.Spec.InternalTls
            ? [ClientsSecretAnnotation]
            : (string[])[ClusterSecretAnnotation, ClientsSecretAnnotation]
        let secret = SecretOf(cluster, annotation)
        where secret is not null
        from other in input.Related.ActiveSiblings(cluster)
        where other.Spec.InternalTls && SecretOf(other, ClusterSecretAnnotation) == secret
        select Finding.Forbidden(
            FieldPath.Metadata.Field("annotations").Key(annotation),
            $"is the cluster CA of cluster {Print.Value(other.Metadata.Name)}, whose internal ports would accept "
                + "its certificates; provide a separate CA"
        );

    private static string? SecretOf(KafkaCluster cluster, string annotation) =>
        cluster.Metadata.Annotations.GetValueOrDefault(annotation);
}

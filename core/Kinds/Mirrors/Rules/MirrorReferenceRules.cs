using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Core.Kinds.Mirrors.Rules;

/// <summary>MR-03 and MR-05 to MR-08: validates a KafkaMirror against the resources that it references.</summary>
internal static class MirrorReferenceRules
{
    private const string OwnConnectorsTitle = "No KafkaConnector manages a connector of a KafkaMirror";

    private const string OwnConnectorsWhy = "The two resources would keep overwriting each other's configuration.";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaMirror>(
            "MR-03",
            Severity.Warn,
            "The KafkaConnect mounts the Secret of the mirror",
            "The connectors read their credentials from that Secret, so the mirror waits until it is mounted.",
            CheckSecretIsMounted
        ),
        Rule.State<KafkaMirror>(
            "MR-05",
            Severity.Deny,
            "The target is a KafkaCluster other than the source",
            "GitOpsKafka needs the target to measure the lag. A cluster that mirrors itself copies records forever.",
            CheckTarget
        ),
        Rule.State<KafkaMirror>(
            "MR-06",
            Severity.Deny,
            "sourceUserRef names a user of the source KafkaCluster",
            "The credential of another cluster would be sent to the source. An external cluster has its own credential.",
            CheckSourceUser
        ),
        Rule.State<KafkaMirror>("MR-07", Severity.Deny, OwnConnectorsTitle, OwnConnectorsWhy, (mirror, input) =>
            input
                .Related.OfKind<KafkaConnector>(mirror.Metadata.Namespace)
                .Where(connector => Collide(mirror, connector))
                .Select(connector => Taken(FieldPath.Name, connector, $"KafkaConnector {connector.Metadata.Name}"))
        ),
        Rule.State<KafkaConnector>("MR-07", Severity.Deny, OwnConnectorsTitle, OwnConnectorsWhy, CheckConnector),
        Rule.State<KafkaMirror>(
            "MR-08",
            Severity.Deny,
            "MirrorMaker supports the authentication of the source",
            "Kafka's Java client needs an extra library for MSK IAM, and cannot request a token for an audience.",
            CheckSourceAuthentication
        ),
    ];

    private static IEnumerable<Finding> CheckSecretIsMounted(KafkaMirror mirror, RuleInput input)
    {
        var secret = MirrorSecret.NameOf(mirror.Metadata.Name);
        if (
            input.Related.FindParent<KafkaConnect>(mirror) is { } connect
            && !(connect.Spec.Secrets ?? []).Any(mounted => mounted?.Name == secret)
        )
        {
            yield return Finding.FieldRemark(
                FieldPath.Spec.Field("connectRef"),
                $"KafkaConnect {Print.Value(connect.Metadata.Name)} does not mount the generated Secret; "
                    + $"add {{name: {secret}}} to its spec.secrets"
            );
        }
    }

    private static IEnumerable<Finding> CheckTarget(KafkaMirror mirror, RuleInput input)
    {
        if (input.Related.FindParent<KafkaConnect>(mirror) is not { } connect)
            yield break;
        if (connect.Spec.ClusterRef is not { } target)
        {
            yield return Finding.Forbidden(
                FieldPath.Spec.Field("connectRef"),
                $"KafkaConnect {Print.Value(connect.Metadata.Name)} has no clusterRef; use a KafkaConnect that has one"
            );
        }
        else if (IsSourceManaged(mirror) && target.Name == mirror.Spec.SourceRef.Name)
        {
            yield return Finding.Forbidden(
                FieldPath.Spec.Field("sourceRef"),
                "is also the cluster of the KafkaConnect; use a KafkaConnect on the target cluster"
            );
        }
    }

    private static IEnumerable<Finding> CheckSourceUser(KafkaMirror mirror, RuleInput input)
    {
        if (mirror.Spec.SourceUserRef is not { } reference)
            yield break;
        var path = FieldPath.Spec.Field("sourceUserRef");
        if (!IsSourceManaged(mirror))
        {
            yield return Finding.Forbidden(path, "applies only to a source of the kind KafkaCluster; remove it");
        }
        else if (
            input.Related.FindSibling<KafkaUser>(mirror, reference.Name)?.TryParentKey() is { } cluster
            && (cluster.Kind, cluster.Namespace, cluster.Name)
                != (KafkaCluster.KindName, mirror.Metadata.Namespace, mirror.Spec.SourceRef.Name)
        )
        {
            yield return Finding.Forbidden(path, $"is a user of {cluster}; reference a user of the source");
        }
    }

    private static IEnumerable<Finding> CheckSourceAuthentication(KafkaMirror mirror, RuleInput input)
    {
        if (
            !IsSourceManaged(mirror)
            && input.Related.FindSibling<ExternalKafkaCluster>(mirror, mirror.Spec.SourceRef.Name) is { } source
            && JavaClientSettings.FindUnsupported(source.Spec.Connection) is { } problem
        )
            yield return Finding.Forbidden(FieldPath.Spec.Field("sourceRef"), problem);
    }

    /// <summary>Looks up the mirrors only for a suspicious name, because most namespaces have none.</summary>
    private static IEnumerable<Finding> CheckConnector(KafkaConnector connector, RuleInput input) =>
        !connector.ConnectorName.Contains(".mirror-", StringComparison.Ordinal)
            ? []
            : input
                .Related.OfKind<KafkaMirror>(connector.Metadata.Namespace)
                .Where(mirror => Collide(mirror, connector))
                .Select(mirror =>
                    Taken(FieldPath.Spec.Field("connectorName"), connector, $"KafkaMirror {mirror.Metadata.Name}")
                );

    private static bool Collide(KafkaMirror mirror, KafkaConnector connector) =>
        MirrorConnectors.NamesOf(mirror.Metadata.Name).Contains(connector.ConnectorName)
        && mirror.HasSameParentAs(connector);

    private static Finding Taken(FieldPath path, KafkaConnector connector, string owner) =>
        Finding.Duplicate(path, Print.Value(connector.ConnectorName), $"used by {owner}; choose another name");

    private static bool IsSourceManaged(KafkaMirror mirror) =>
        mirror.Spec.SourceRef.Kind is null or KafkaCluster.KindName;
}

using System.Globalization;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Certificates;
using GitOpsKafka.Platform.Kinds.Clusters.Rolling;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Kinds.Users.Rules;
using GitOpsKafka.Platform.Rendering;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Rules.General;

/// <summary>
/// GEN-09, GEN-13 and KC-139: the values of annotations that request an operation, the reserved prefix, and the
/// rebalance annotation.
/// </summary>
internal static class LabelAndAnnotationRules
{
    /// <summary>
    /// Our own labels and annotations on managed resources. The reconciler and the workers set them, and their writes
    /// go through the same admission as all other writes.
    /// </summary>
    private static readonly string[] AllowedOnResources = [.. MetadataKeys.Provenance, DeletionRules.CascadeAnnotation];

    /// <summary>Clusters also have annotations that record the scaling progress or request an operation.</summary>
    private static readonly string[] AllowedOnClusters =
    [
        .. AllowedOnResources,
        MetadataKeys.Scaling,
        MetadataKeys.Rebalance,
        RotationRequests.Annotation,
        MetadataKeys.Finalize,
        ClusterCertificates.ClusterSecretAnnotation,
        ClusterCertificates.ClientsSecretAnnotation,
        RollingRestartPause.Annotation,
        RollingRestartHold.Annotation,
    ];

    private static readonly string[] AllowedOnUsers =
    [
        .. AllowedOnResources,
        CredentialRules.AllowChangeAnnotation,
        MetadataKeys.Rotate,
    ];

    private static readonly string[] AllowedOnConnectors = [.. AllowedOnResources, NodeAnnotations.RestartReason];

    /// <summary>The suffixes that follow the cluster name in the names of its StatefulSets.</summary>
    private static readonly string[] StatefulSetSuffixes = ["brokers", "controllers", "zookeeper"];

    /// <summary>
    /// The annotations that request an operation on a cluster, each with a test for its value and an error message.
    /// </summary>
    private static readonly (
        string Annotation,
        Func<string, KafkaCluster, bool> IsValid,
        string Hint
    )[] RequestAnnotations =
    [
        (RollingRestartPause.Annotation, (value, _) => value is "true" or "false", "must be \"true\" or \"false\""),
        (
            RollingRestartHold.Annotation,
            (value, cluster) =>
                value
                    .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                    .All(pod => IsNodeName(pod, cluster)),
            "must be a comma-separated list of this cluster's pods, such as orders-brokers-1"
        ),
        (DeletionRules.CascadeAnnotation, (value, _) => value is "true" or "false", "must be \"true\" or \"false\""),
        (
            MetadataKeys.Finalize,
            (value, _) => System.Version.TryParse(value, out var version) && version is { Build: >= 0, Revision: < 0 },
            "must be a version such as 4.3.1"
        ),
        (
            RotationRequests.Annotation,
            (value, _) =>
                value
                    .Split(',', StringSplitOptions.RemoveEmptyEntries)
                    .All(word => !RotationRequests.Parse(word).IsEmpty),
            "must be cluster, clients, or both separated by a comma"
        ),
    ];

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "GEN-09",
            Severity.Deny,
            "Annotations that request an operation have valid values",
            "A misspelled value would be silently ignored, and the requested operation would never run.",
            CheckRequestValues
        ),
        Rule.State<Resource>(
                "GEN-13",
                Severity.Deny,
                "Custom labels and annotations do not use the gitopskafka.io/ prefix",
                "GitOpsKafka selects pods by labels with this prefix, so a stray label could make a pod "
                    + "count as a broker.",
                CheckReservedPrefix
            )
            .For([.. ResourceKinds.All.Select(kind => kind.Type.Kind)]),
        Rule.State<KafkaCluster>(
            "KC-139",
            Severity.Deny,
            "The rebalance annotation is valid and is set only on an existing cluster",
            "The worker removes the annotation when the rebalance completes. "
                + "If the annotation were in Git, it would be restored and start the rebalance again.",
            CheckRebalance
        ),
    ];

    private static IEnumerable<Finding> CheckReservedPrefix(Resource resource, RuleInput input) =>
        CheckReservedPrefix("labels", resource.Metadata.Labels, AllowedOnResources)
            .Concat(
                CheckReservedPrefix(
                    "annotations",
                    resource.Metadata.Annotations,
                    resource switch
                    {
                        KafkaCluster => AllowedOnClusters,
                        KafkaUser => AllowedOnUsers,
                        KafkaConnector => AllowedOnConnectors,
                        _ => AllowedOnResources,
                    }
                )
            );

    private static IEnumerable<Finding> CheckRequestValues(KafkaCluster cluster, RuleInput input)
    {
        foreach (var (annotation, isValid, hint) in RequestAnnotations)
        {
            if (
                cluster.Metadata.Annotations.GetValueOrDefault(annotation) is { Length: > 0 } request
                && !isValid(request, cluster)
            )
                yield return Finding.Invalid(
                    FieldPath.Metadata.Field("annotations").Key(annotation),
                    Print.Value(request),
                    hint
                );
        }
    }

    /// <summary>Returns whether a node of the cluster can have this name. The pod does not have to exist yet.</summary>
    private static bool IsNodeName(string pod, KafkaCluster cluster) =>
        pod.LastIndexOf('-') is > 0 and var dash
        && int.TryParse(pod.AsSpan(dash + 1), NumberStyles.None, CultureInfo.InvariantCulture, out _)
        && Array.Exists(StatefulSetSuffixes, suffix => pod[..dash] == $"{cluster.Metadata.Name}-{suffix}");

    /// <summary>An empty annotation requests nothing, because a worker is about to remove it.</summary>
    private static IEnumerable<Finding> CheckRebalance(KafkaCluster cluster, RuleInput input)
    {
        if (cluster.Metadata.Annotations.GetValueOrDefault(MetadataKeys.Rebalance) is not { Length: > 0 } request)
            yield break;
        var path = FieldPath.Metadata.Field("annotations").Key(MetadataKeys.Rebalance);
        if (BalanceRequest.Parse(request) is null)
            yield return Finding.Invalid(
                path,
                Print.Value(request),
                "must be all, or name brokers, such as drain=3 or fill=4,5"
            );
        if (input.Old is null)
            yield return Finding.Forbidden(
                path,
                "requests a one-time operation on an existing cluster; "
                    + "remove it, and run gitopskafka rebalance apply instead"
            );
    }

    private static IEnumerable<Finding> CheckReservedPrefix(
        string field,
        IReadOnlyDictionary<string, string> entries,
        string[] allowed
    ) =>
        entries
            .Keys.Where(key => key.StartsWith(MetadataKeys.Prefix, StringComparison.Ordinal) && !allowed.Contains(key))
            .Select(key =>
                Finding.Forbidden(FieldPath.Metadata.Field(field).Key(key), "the prefix is reserved; choose another")
            );
}

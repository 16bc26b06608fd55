using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>GEN-09, KC-139 and KC-169: the annotations that request an operation on a cluster.</summary>
internal static class ClusterAnnotationRules
{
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
        (MetadataKeys.Paused, (value, _) => value is "true" or "false", "must be \"true\" or \"false\""),
        (
            MetadataKeys.Hold,
            (value, cluster) =>
                value
                    .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                    .All(pod => IsNodeName(pod, cluster)),
            "must be a comma-separated list of this cluster's pods, such as orders-brokers-1"
        ),
        (MetadataKeys.Cascade, (value, _) => value is "true" or "false", "must be \"true\" or \"false\""),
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
        Rule.State<KafkaCluster>(
            "KC-139",
            Severity.Deny,
            "The rebalance annotation is valid and is set only on an existing cluster",
            "The worker removes the annotation when the rebalance completes. "
                + "If the annotation were in Git, it would be restored, and would run again after a rebuild.",
            CheckRebalance
        ),
        Rule.State<KafkaCluster>(
            "KC-169",
            Severity.Deny,
            "The annotations of a repair are valid and are set only on an existing cluster",
            "The worker removes them after the repair. If they were in Git, they would repeat it after a rebuild.",
            CheckReplacement
        ),
    ];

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
        && (
            Array.Exists(StatefulSetSuffixes, suffix => pod[..dash] == $"{cluster.Metadata.Name}-{suffix}")
            || cluster.Pools().Any(pool => pod[..dash] == $"{cluster.Metadata.Name}-brokers-{pool.Name}")
        );

    private static IEnumerable<Finding> CheckRebalance(KafkaCluster cluster, RuleInput input)
    {
        var request = cluster.Metadata.Annotations.GetValueOrDefault(MetadataKeys.Rebalance);
        if (string.IsNullOrEmpty(request))
            yield break;
        var path = FieldPath.Metadata.Field("annotations").Key(MetadataKeys.Rebalance);
        if (ClusterRequest.Rebalance.Parse(request) is null)
            yield return Finding.Invalid(
                path,
                Print.Value(request),
                "must be all, or name brokers, such as drain=3 or fill=4,5, with an optional suffix after a colon"
            );
        if (input.Old is null)
            yield return Finding.Forbidden(
                path,
                "requests a one-time operation on an existing cluster; "
                    + "remove it, and run gitopskafka rebalance apply instead"
            );
    }

    private static IEnumerable<Finding> CheckReplacement(KafkaCluster cluster, RuleInput input)
    {
        var value = cluster.Metadata.Annotations.GetValueOrDefault(ClusterRequest.Replace.Annotation);
        if (string.IsNullOrEmpty(value))
            yield break;
        var path = FieldPath.Metadata.Field("annotations").Key(ClusterRequest.Replace.Annotation);
        if (input.Old is null || input.IsFromGit)
            yield return Finding.Forbidden(path, "belongs to a one-time operation on an existing cluster; remove it");
        else if (ClusterRequest.Replace.Parse(value) is null)
            yield return Finding.Invalid(
                path,
                Print.Value(value),
                "must be the ID of one broker or controller, with an optional suffix after a colon"
            );
    }
}

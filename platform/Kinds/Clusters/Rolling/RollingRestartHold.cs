using System.Collections.Immutable;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Rolling;

/// <summary>
/// Reads which nodes of a cluster are excluded from a rolling restart while the others restart. Pure.
/// </summary>
public static class RollingRestartHold
{
    /// <summary>
    /// An annotation on the KafkaCluster, from Git or set with kubectl. Its value is a comma-separated list of pod
    /// names.
    /// </summary>
    public const string Annotation = MetadataKeys.Hold;

    /// <param name="cluster">The live cluster; null if it does not exist.</param>
    public static ImmutableArray<string> Of(KubeObject? cluster) =>
        [
            .. cluster
                ?.Annotation(Annotation)
                ?.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                ?? [],
        ];
}

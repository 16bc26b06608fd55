using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Rolling;

/// <summary>Reads whether the restarts of a cluster are paused. Pure.</summary>
public static class RollingRestartPause
{
    /// <summary>
    /// An annotation on the KafkaCluster, from Git or set with kubectl. The value <c>true</c> pauses all restarts.
    /// </summary>
    public const string Annotation = MetadataKeys.Paused;

    /// <param name="cluster">The live cluster; null if it does not exist.</param>
    public static bool IsSetOn(KubeObject? cluster) => cluster?.Annotation(Annotation) == "true";
}

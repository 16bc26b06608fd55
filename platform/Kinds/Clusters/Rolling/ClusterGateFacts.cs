using GitOpsKafka.Platform.Gating;
using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Platform.Kinds.Clusters.Rolling;

/// <summary>Adds the facts that only a KafkaCluster has to the input of the <see cref="EffectGate"/>. Pure.</summary>
public static class ClusterGateFacts
{
    /// <param name="live">Null if the cluster does not exist.</param>
    public static GateFacts WithAnnotations(this GateFacts facts, KubeObject? live) =>
        facts with
        {
            IsPaused = RollingRestartPause.IsSetOn(live),
            HeldPods = RollingRestartHold.Of(live),
        };

    public static GateFacts WithWindows(this GateFacts facts, KafkaCluster cluster, DateTimeOffset now) =>
        facts with
        {
            IsOutsideWindow = !RollingRestartWindows.IsOpen(cluster.Spec.Rolling.Windows, now),
        };
}

using GitOpsKafka.Core.Gating;

namespace GitOpsKafka.Core.Kinds.Clusters.Rolling;

/// <summary>Reads the inputs of the <see cref="EffectGate"/> that only a KafkaCluster has. Pure.</summary>
public static class ClusterGateFacts
{
    public static Pause PausedRestarts { get; } = PauseBy(MetadataKeys.Paused, "restarts are paused");

    public static Denial ClosedWindow { get; } =
        new(
            Blocker.ClientProtection,
            "a window in spec.rolling.windows to open",
            "no maintenance window is open; wait for the next one, or edit spec.rolling.windows"
        );

    /// <param name="live">Null if the cluster does not exist.</param>
    public static bool AreRestartsPaused(KubeObject? live) => live?.Annotation(MetadataKeys.Paused) == "true";

    /// <inheritdoc cref="AreRestartsPaused"/>
    public static string[] HeldPodsOf(KubeObject? live) =>
        live?.Annotation(MetadataKeys.Hold)
            ?.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
        ?? [];

    public static Pause HoldOf(string pod) => PauseBy(MetadataKeys.Hold, $"{pod} is held") with { Pod = pod };

    public static GateFacts WithHolds(this GateFacts facts, KubeObject? live) =>
        facts with
        {
            Pauses = [.. facts.Pauses, .. HeldPodsOf(live).Select(HoldOf)],
        };

    /// <summary>Adds the holds, and the pause that covers only restarts.</summary>
    public static GateFacts WithRestartPauses(this GateFacts facts, KubeObject? live) =>
        facts.With(AreRestartsPaused(live) ? PausedRestarts : null).WithHolds(live);

    public static GateFacts WithWindows(this GateFacts facts, KafkaCluster cluster, DateTimeOffset now) =>
        RollingRestartWindows.IsOpen(cluster.Spec.Rolling.Windows, now)
            ? facts
            : facts with
            {
                ClientProtection = ClosedWindow,
            };

    private static Pause PauseBy(string annotation, string cause) =>
        new($"annotation {annotation} to be removed", $"{cause}; remove the annotation {annotation}");
}

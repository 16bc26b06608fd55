namespace GitOpsKafka.Core.Observation;

/// <summary>The effective log levels of the nodes of a cluster. Immutable.</summary>
/// <param name="Pods">The levels by <see cref="KeyOf"/> and logger. Those of a missing pod are unknown.</param>
public sealed record LoggersView(ImmutableDictionary<string, ImmutableSortedDictionary<string, string>> Pods)
{
    /// <summary>
    /// Includes the version of the pod and the applied manifest of its cluster, so that levels from before a restart or
    /// a change are not drift.
    /// </summary>
    public static string KeyOf(KubeObject pod, KubeObject? cluster) =>
        $"{pod.Uid}@{pod.ResourceVersion}/{cluster?.Annotation(MetadataKeys.DesiredHash)}";

    public bool Equals(LoggersView? other) => ViewEquality.AreEqual(Pods, other?.Pods);

    public override int GetHashCode() => Pods.Count;
}

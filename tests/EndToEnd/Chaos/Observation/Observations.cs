namespace GitOpsKafka.Tests.EndToEnd.Chaos.Observation;

/// <summary>
/// What the Java client and the Kubernetes client observed during a run. Nothing here comes from GitOpsKafka, whose
/// actions it is used to check. Thread-safe.
/// </summary>
internal sealed class Observations
{
    public SampleHistory<IReadOnlyList<PartitionState>> Partitions { get; } = new();

    public SampleHistory<QuorumState> Quorum { get; } = new();

    public SampleHistory<KafkaSettings> Settings { get; } = new();

    public SampleHistory<IReadOnlyList<PodState>> Pods { get; } = new();

    /// <summary>The names of the pods that the StatefulSets require.</summary>
    public SampleHistory<IReadOnlyList<string>> RequiredPods { get; } = new();
}

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Observation;

/// <summary>The replicas of a partition, as a broker reports them. Immutable.</summary>
internal sealed record PartitionState(string Topic, int Index, IReadOnlyList<int> Replicas, IReadOnlyList<int> InSync)
{
    public string Name => $"{Topic}-{Index}";

    public bool IsOutOfSync(int broker) => Replicas.Contains(broker) && !InSync.Contains(broker);
}

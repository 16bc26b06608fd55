namespace GitOpsKafka.Adapters.Kafka.Records;

/// <summary>Identifies a partition by the name of its topic. Immutable.</summary>
internal readonly record struct PartitionId(string Topic, int Partition)
{
    public override string ToString() => $"{Topic}-{Partition}";
}

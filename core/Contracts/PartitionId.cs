namespace GitOpsKafka.Core.Contracts;

/// <summary>Identifies a partition by its topic and number. Immutable, with value equality.</summary>
/// <param name="Number">The partition number, starting at 0.</param>
public sealed record PartitionId(string Topic, int Number)
{
    /// <summary>Returns the partition as Kafka writes it, such as <c>orders.v1-3</c>.</summary>
    public override string ToString() => $"{Topic}-{Number}";
}

namespace GitOpsKafka.Clients.Kafka.Records;

/// <summary>The id and the epoch of an idempotent producer. Immutable.</summary>
internal sealed record ProducerIdentity(long Id, short Epoch)
{
    /// <summary>The identity of a producer that is not idempotent. Its batches have no sequence number.</summary>
    public static ProducerIdentity None { get; } = new(-1, -1);

    /// <summary>Returns the sequence number of a record. Kafka's numbers restart at 0 after the largest int.</summary>
    /// <param name="ordinal">The number of records that the producer wrote to the partition before this one.</param>
    public static int SequenceOf(long ordinal) => (int)(ordinal & int.MaxValue);
}

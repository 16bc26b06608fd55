namespace GitOpsKafka.Platform.Operations;

/// <summary>One write of a record. Immutable.</summary>
/// <param name="Record">The record with its stored status.</param>
/// <param name="Status">The next status.</param>
public sealed record RecordUpdate(KafkaOperation Record, KafkaOperationStatus Status)
{
    /// <summary>The result to store and publish instead; null if the operation continues.</summary>
    public OperationResult? Result { get; init; }
}

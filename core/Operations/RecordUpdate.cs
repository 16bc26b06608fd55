namespace GitOpsKafka.Core.Operations;

/// <summary>One write of a record. Immutable.</summary>
/// <param name="Record">The record with its stored status.</param>
/// <param name="Status">The next status.</param>
public sealed record RecordUpdate(KafkaOperation Record, KafkaOperationStatus Status)
{
    /// <summary>The result to store and publish instead; null if the operation continues.</summary>
    public OperationResult? Result { get; init; }

    public static RecordUpdate Finish(KafkaOperation record, OperationResult result) =>
        new(record, record.Status) { Result = result };

    /// <summary>Returns false while a step may still store another result.</summary>
    public bool IsDueAt(DateTimeOffset now) =>
        Result is not { MustSettle: true } || now - Record.Status.UpdatedAt >= OperationResult.SettleDelay;
}

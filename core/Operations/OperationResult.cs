namespace GitOpsKafka.Core.Operations;

/// <summary>How an operation has ended. Immutable.</summary>
/// <param name="Message">The explanation, if the result needs one.</param>
public sealed record OperationResult(OperationPhase Phase, string? Message = null)
{
    /// <summary>After this time, no write of an interrupted operation is still on its way to a server.</summary>
    public static readonly TimeSpan SettleDelay = TimeSpan.FromMinutes(2);

    public static OperationResult Succeeded { get; } = new(OperationPhase.Succeeded);

    /// <summary>The result of a record whose request continues in the next one.</summary>
    public static OperationResult Replaced { get; } =
        Withdrawn("its request was edited, and another record replaces this one");

    /// <summary>Whether the result counts only once no worker has written the record for <see cref="SettleDelay"/>.</summary>
    public bool MustSettle { get; init; }

    public static OperationResult Withdrawn(string message) => new(OperationPhase.Withdrawn, message);

    /// <summary>Returns the result of an operation that is no longer wanted, which depends on whether it has started.</summary>
    /// <param name="cause">What has happened to its request, as a clause.</param>
    public static OperationResult Stopped(KafkaOperation record, string cause)
    {
        if (record.IsRunning)
            return new(OperationPhase.Unconfirmed, $"{cause} after its start") { MustSettle = true };
        return record.IsCancelRequested
            ? new(OperationPhase.Canceled, $"{record.AuthorOf(KafkaOperation.CancelAnnotation)} canceled it")
            : Withdrawn(cause);
    }
}

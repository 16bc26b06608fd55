namespace GitOpsKafka.Platform.Operations;

/// <summary>How an operation has ended. Immutable.</summary>
/// <param name="Message">The explanation, if the result needs one.</param>
public sealed record OperationResult(OperationPhase Phase, string? Message = null)
{
    public static OperationResult Succeeded { get; } = new(OperationPhase.Succeeded);

    public static OperationResult Withdrawn(string message) => new(OperationPhase.Withdrawn, message);
}

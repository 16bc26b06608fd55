using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Platform.Operations;

/// <summary>An operation that an <see cref="OperationType"/> has found in the live state. Immutable.</summary>
/// <param name="Target">What the operation acts on. Another target is another operation.</param>
/// <param name="Description">One line for people. It must contain no secret.</param>
public sealed record DueOperation(string Target, string Description)
{
    /// <summary>Whether the live objects show that it is running. Otherwise its step marks the start.</summary>
    public bool HasStarted { get; init; }

    /// <summary>The value for <see cref="KafkaOperationSpec.RequestedAt"/>.</summary>
    public DateTimeOffset? RequestedAt { get; init; }

    /// <summary>The value for <see cref="KafkaOperationSpec.Feature"/>.</summary>
    public AutomationFeature? Feature { get; init; }

    /// <summary>The value for <see cref="KafkaOperationStatus.State"/>; null to keep the stored one.</summary>
    public object? State { get; init; }

    /// <summary>The path of the field whose managers have made the request; null if the manifest has.</summary>
    public string? RequestPath { get; init; }

    /// <summary>Why the worker has made the request; null if it has not.</summary>
    public string? AutomaticReason { get; init; }
}

namespace GitOpsKafka.Core.Status;

/// <summary>The health of a resource in kstatus terms. A closed hierarchy. Immutable.</summary>
/// <param name="Reason">A CamelCase reason.</param>
/// <param name="Message">One sentence for the condition.</param>
public closed record Health(string Reason, string Message)
{
    /// <summary>The details of the condition Reconciling; null if it has none.</summary>
    public ConditionDetails? Details { get; init; }

    /// <summary>The resource is in the desired state and available.</summary>
    public sealed record Ready(string Reason, string Message) : Health(Reason, Message);

    /// <summary>The resource is progressing toward the desired state and needs no user action.</summary>
    public sealed record Progressing(string Reason, string Message) : Health(Reason, Message);

    /// <summary>The resource is not in the desired state, and the change will be retried.</summary>
    public sealed record Retrying(string Reason, string Message) : Health(Reason, Message)
    {
        /// <summary>
        /// Whether the worker has stopped trying, so that the reconciler must request the change again.
        /// </summary>
        public bool IsRetryPending { get; init; }
    }

    /// <summary>The state of the resource could not be read from its server.</summary>
    public sealed record Unknown(string Reason, string Message) : Health(Reason, Message);

    /// <summary>The resource cannot progress without a user action or a new commit.</summary>
    public sealed record Stalled(string Reason, string Message) : Health(Reason, Message);
}

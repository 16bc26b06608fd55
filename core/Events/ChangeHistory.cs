namespace GitOpsKafka.Core.Events;

/// <summary>The audit log events of one change. Immutable.</summary>
/// <param name="Requested">
/// The last request. Null if it precedes the part of the audit log that was read, or if the change was only blocked.
/// </param>
/// <param name="Blocked">
/// The last event that blocked the change. Null if the change was never blocked, or was requested afterward.
/// </param>
/// <param name="Started">One event for each time that a worker started the change.</param>
/// <param name="Progress">The last step since the last request.</param>
/// <param name="Outcome">
/// The outcome since the last request: applied, permanently failed, superseded or unchanged. For a change that failed
/// and was to be retried, the request of the change that replaced it.
/// </param>
/// <param name="LastFailure">The last failure since the last request, even if it is retried.</param>
public sealed record ChangeHistory(
    string ChangeId,
    ResourceKey Resource,
    EventEnvelope? Requested,
    EventEnvelope? Blocked,
    ImmutableArray<EventEnvelope> Started,
    EventEnvelope? Progress,
    EventEnvelope? Outcome,
    EventEnvelope? LastFailure
)
{
    /// <summary>Whether the change was requested and has no outcome yet.</summary>
    public bool IsOpen => Requested is not null && Outcome is null;

    /// <summary>Returns the id of the change that an event belongs to, or null if it belongs to none.</summary>
    public static string? IdOf(PlatformEvent data) =>
        data switch
        {
            PlatformEvent.ChangeRequested change => change.ChangeId,
            PlatformEvent.ChangeBlocked change => change.ChangeId,
            PlatformEvent.ChangeStarted change => change.ChangeId,
            PlatformEvent.ChangeProgressed change => change.ChangeId,
            PlatformEvent.ChangeApplied change => change.ChangeId,
            PlatformEvent.ChangeFailed change => change.ChangeId,
            PlatformEvent.ChangeSuperseded change => change.ChangeId,
            PlatformEvent.ChangeUnchanged change => change.ChangeId,
            PlatformEvent.DriftDetected drift => drift.ChangeId,
            _ => null,
        };
}

namespace GitOpsKafka.Core.Events;

/// <summary>
/// One uninterrupted period in which a process holds a Kubernetes Lease. It is the fencing token of the events that the
/// process publishes. Immutable.
/// </summary>
/// <param name="Namespace">The namespace of the Lease.</param>
/// <param name="Lease">The name of the Lease.</param>
/// <param name="Uid">The UID of the Lease. The epochs start again if the Lease is recreated.</param>
/// <param name="Epoch">The number of the term, which the Lease stores as <c>leaseTransitions</c>.</param>
public sealed record LeaderTerm(string Namespace, string Lease, string Uid, long Epoch)
{
    /// <summary>Returns the term in which an event was published; null if the event records none.</summary>
    public static LeaderTerm? Of(PlatformEvent data) =>
        data switch
        {
            PlatformEvent.ChangeRequested request => request.Leader,
            PlatformEvent.ChangeBlocked blocked => blocked.Leader,
            PlatformEvent.ChangeUnblocked unblocked => unblocked.Leader,
            _ => null,
        };

    /// <summary>Returns the event with this term if workers act on it, and otherwise unchanged.</summary>
    public PlatformEvent AddTo(PlatformEvent data) =>
        data switch
        {
            PlatformEvent.ChangeRequested request => request with { Leader = this },
            PlatformEvent.ChangeBlocked blocked => blocked with { Leader = this },
            PlatformEvent.ChangeUnblocked unblocked => unblocked with { Leader = this },
            _ => data,
        };

    /// <summary>Returns whether the other term is a later term of the same Lease.</summary>
    public bool Precedes(LeaderTerm? other) => other is not null && Uid == other.Uid && Epoch < other.Epoch;
}

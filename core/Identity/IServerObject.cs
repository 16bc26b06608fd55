namespace GitOpsKafka.Core.Identity;

/// <summary>A resource that manages a topic, user, subject or connector, which it can hand over to another.</summary>
internal interface IServerObject
{
    ResourceStatus? Status { get; }

    /// <summary>
    /// The name of the object in the parent. A deletion must keep the object while another resource declares it. See
    /// <see cref="Handovers"/>.
    /// </summary>
    string Name { get; }

    /// <summary>
    /// The name of the object, if the status shows that the server has ever matched the resource. Until then, an object
    /// with that name can belong to someone else.
    /// </summary>
    string? AdoptedName => null;

    /// <summary>Returns whether a resource that is Stalled for this reason has still applied its manifest.</summary>
    bool IsAppliedDespite(string? reason) => false;

    /// <summary>
    /// Returns why clients would be harmed if the successor took over, with the remedy, or null if it can. By default,
    /// it can.
    /// </summary>
    string? FindHandoverObstacle(Resource successor) => null;

    /// <summary>Returns whether a deletion must remove the object although that resource declares it too.</summary>
    bool MustNotLeaveTo(Resource successor) => false;
}

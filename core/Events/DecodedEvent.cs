namespace GitOpsKafka.Core.Events;

/// <summary>The result of decoding one record. A closed hierarchy. Immutable.</summary>
public closed record DecodedEvent
{
    /// <summary>An event of a type that this release knows.</summary>
    public sealed record Known(EventEnvelope Envelope) : DecodedEvent;

    /// <summary>
    /// A well-formed event of a type that this release does not know, for example from a newer release.
    /// </summary>
    public sealed record Unknown(string Id, string Type, ResourceKey Subject) : DecodedEvent;

    /// <summary>A record that is not a GitOpsKafka event.</summary>
    /// <param name="Reason">The problem. It does not quote the content of the record.</param>
    public sealed record Malformed(string Reason) : DecodedEvent;
}

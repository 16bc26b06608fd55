namespace GitOpsKafka.Clients.Bus.Publishing;

/// <summary>A sealed event that Kafka has not confirmed. Immutable.</summary>
internal sealed record PendingEvent(
    long Sequence,
    string Key,
    DateTimeOffset Time,
    string Chain,
    ReadOnlyMemory<byte> Bytes
)
{
    public static PendingEvent From(SealedEvent link) =>
        new(
            link.Envelope.Sequence,
            link.Envelope.Subject.ToString(),
            link.Envelope.Time,
            link.Envelope.Chain,
            link.Bytes
        );
}

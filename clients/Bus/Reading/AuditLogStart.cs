namespace GitOpsKafka.Clients.Bus.Reading;

/// <summary>The position at which a read of the audit log starts. A closed hierarchy. Immutable.</summary>
public abstract record AuditLogStart
{
    private AuditLogStart() { }

    /// <summary>Starts at the oldest record of the topic.</summary>
    public sealed record Beginning : AuditLogStart;

    /// <summary>Starts at the given offsets.</summary>
    /// <param name="Offsets">
    /// The first offset of each partition. Partitions that are not listed are read from the beginning.
    /// </param>
    public sealed record At(ImmutableDictionary<int, long> Offsets) : AuditLogStart;

    /// <summary>Starts at the first record with this timestamp or a later one.</summary>
    public sealed record Since(DateTimeOffset Time) : AuditLogStart;
}

namespace GitOpsKafka.Core.Observation;

/// <summary>The result of comparing recorded schema IDs with a registry. Immutable.</summary>
/// <param name="Acceptance">The value with which a user last accepted a loss of IDs; null if there is none.</param>
/// <param name="Deleted">The IDs that were deleted permanently, and that the registry will not assign again.</param>
/// <param name="Loss">Null if the registry has not lost any of the compared IDs.</param>
public sealed record SchemaIdCheck(string? Acceptance, ImmutableHashSet<int> Deleted, SchemaIdLoss? Loss);

/// <summary>Evidence that a registry has lost IDs that records may contain. Immutable.</summary>
/// <param name="Id">One of the lost IDs.</param>
/// <param name="IsReassigned">Whether the ID belongs to another schema now. Otherwise it does not exist.</param>
/// <param name="Acceptance">See <see cref="SchemaIdCheck.Acceptance"/>.</param>
public sealed record SchemaIdLoss(int Id, bool IsReassigned, string? Acceptance)
{
    /// <summary>The context of the registry to which the IDs belong. It is empty for the default context.</summary>
    public string Context { get; init; } = "";

    /// <summary>The highest recorded ID that is known to be intact, or 0.</summary>
    public int IntactUpTo { get; init; }

    /// <summary>
    /// The lookup hash of the only schema that may be registered, or null. It is set if the lost ID is the next one
    /// after an existing ID, so that its own schema gets either that ID again or a new one.
    /// </summary>
    public string? RepairableSchema { get; init; }
}

/// <summary>The schema that a registry returns for an ID. Immutable.</summary>
/// <param name="Fingerprint">A hash of the schema and its references that does not depend on whitespace.</param>
/// <param name="MaxId">The highest ID that the registry has assigned; null if the registry does not report it.</param>
public sealed record StoredSchema(string Fingerprint, int? MaxId);

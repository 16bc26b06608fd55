namespace GitOpsKafka.Core.Observation;

/// <summary>The state that a schema registry reports. Immutable.</summary>
/// <param name="Subjects">
/// The latest version of each subject, by name. A subject that is not listed does not exist.
/// </param>
/// <param name="Compatibility">
/// The default level for subjects that have no level of their own; null if it was not queried.
/// </param>
public sealed record RegistryView(
    ImmutableSortedDictionary<string, int> Subjects,
    SchemaCompatibility? Compatibility = null
)
{
    /// <summary>
    /// The compatibility level of each subject that was queried; null for a subject that has no level of its own.
    /// </summary>
    public ImmutableDictionary<string, SchemaCompatibility?> Levels { get; init; } =
        ImmutableDictionary<string, SchemaCompatibility?>.Empty;

    /// <summary>The registration of the schema that was looked up; null if no schema was looked up.</summary>
    public SchemaRegistration? Place { get; init; }

    /// <summary>The state of the recorded schema IDs; null if they were not checked.</summary>
    public SchemaIdCheck? Ids { get; init; }
}

/// <summary>The version and id of one schema in its subject. Immutable.</summary>
/// <param name="Version">0 while the schema is not registered.</param>
/// <param name="Id">The schema id that records contain; 0 while the schema is not registered.</param>
public sealed record SchemaRegistration(int Version, int Id)
{
    public static SchemaRegistration None { get; } = new(0, 0);
}

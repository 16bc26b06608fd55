namespace GitOpsKafka.Core.Kinds.Schemas;

/// <summary>
/// The requests that show whether a registry would accept a change. None of them writes. They fail as the other
/// requests of a registry's client do. Implementations are thread-safe.
/// </summary>
public interface IRegistryQueries
{
    /// <summary>Returns the versions of a subject in ascending order. Empty if the subject does not exist.</summary>
    Task<ImmutableArray<int>> ListVersionsAsync(
        string subject,
        bool includeDeleted,
        CancellationToken cancellationToken
    );

    /// <summary>Returns the type, text and references of a version, or null if it does not exist.</summary>
    Task<SchemaSpec?> ReadVersionAsync(string subject, int version, CancellationToken cancellationToken);

    /// <summary>Returns the subject's level, or else the global level. Null if the registry reports neither.</summary>
    Task<SchemaCompatibility?> GetEffectiveLevelAsync(string subject, CancellationToken cancellationToken);

    /// <summary>Tests a schema against one version, under the level that the subject has now.</summary>
    /// <param name="version">Null for a subject that has no versions.</param>
    Task<SchemaTest> TestAsync(string subject, int? version, SchemaSpec schema, CancellationToken cancellationToken);

    /// <summary>
    /// Returns the subject of each schema that references a version. The entry of a deleted schema is null.
    /// </summary>
    Task<ImmutableArray<string?>> ListReferrersAsync(string subject, int version, CancellationToken cancellationToken);
}

/// <summary>A registry's response to a compatibility test. Immutable.</summary>
/// <param name="Message">The registry's explanation. May be empty.</param>
public sealed record SchemaTest(SchemaTestResult Result, string Message = "");

public enum SchemaTestResult
{
    Compatible,
    Incompatible,

    /// <summary>The registry could not parse the schema, or the version that it compares the schema with.</summary>
    Invalid,
}

using GitOpsKafka.Core.Kinds.Schemas.Rules;
using GitOpsKafka.Core.Kinds.Schemas.Rules.Avro;

namespace GitOpsKafka.Core.Kinds.Schemas;

/// <summary>
/// The results of a registry's compatibility tests for one schema. A registry tests only under the level that a subject
/// has now, so the results decide another level only if they imply its outcome. Immutable.
/// </summary>
/// <param name="Tested">The level under which the registry ran the tests.</param>
/// <param name="Versions">The versions of the subject, in ascending order. Not empty.</param>
/// <param name="FailedVersion">The newest version whose test failed; null if none failed.</param>
public sealed record CompatibilityEvidence(SchemaCompatibility Tested, ImmutableArray<int> Versions, int? FailedVersion)
{
    /// <summary>Returns the versions that a level compares a new schema with, newest first.</summary>
    public static IEnumerable<int> VersionsFor(SchemaCompatibility level, ImmutableArray<int> versions) =>
        versions.OrderDescending().Take(level.IsTransitive() ? versions.Length : 1);

    /// <summary>
    /// Compares two Avro schemas without a registry. Referenced types are assumed to be compatible, so null is no proof
    /// of compatibility.
    /// </summary>
    /// <returns>The first incompatibility; null if there is none, or if a schema is not valid Avro.</returns>
    public static string? FindAvroProblem(SchemaSpec registered, SchemaSpec schema, SchemaCompatibility level)
    {
        if (registered.Type != SchemaType.Avro || schema.Type != SchemaType.Avro)
            return null;
        var before = AvroReader.Read(registered.Schema);
        var after = AvroReader.Read(schema.Schema);
        if (!before.Problems.IsEmpty || !after.Problems.IsEmpty)
            return null;
        var backward = level.IncludesBackward() ? AvroResolution.FindIncompatibility(after, before) : null;
        return backward ?? (level.IncludesForward() ? AvroResolution.FindIncompatibility(before, after) : null);
    }

    /// <summary>Returns whether the schema meets a level, or null if the tests do not show that.</summary>
    /// <param name="level">Its <see cref="VersionsFor"/> must have been tested, up to the first failure.</param>
    public bool? Meets(SchemaCompatibility level)
    {
        if (level == SchemaCompatibility.None)
            return true;
        // Under NONE, Apicurio Registry tests for backward compatibility, and the other registries test nothing.
        if (Tested == SchemaCompatibility.None)
            return null;
        if (FailedVersion is not { } failed || !VersionsFor(level, Versions).Contains(failed))
            return HasDirectionsOf(Tested, level) ? true : null;

        // Under a transitive level, Karapace tests all versions, whichever version the request names.
        var mayBeOlder = Tested.IsTransitive() && !level.IsTransitive() && Versions.Length > 1;
        return HasDirectionsOf(level, Tested) && !mayBeOlder ? false : null;
    }

    private static bool HasDirectionsOf(SchemaCompatibility level, SchemaCompatibility other) =>
        (level.IncludesBackward() || !other.IncludesBackward())
        && (level.IncludesForward() || !other.IncludesForward());
}

namespace GitOpsKafka.Core.Kinds.Schemas.Rules;

/// <summary>Describes the guarantees of each compatibility level.</summary>
internal static class CompatibilityLevels
{
    /// <summary>Returns whether the level requires that a new schema can read existing records.</summary>
    public static bool IncludesBackward(this SchemaCompatibility level) =>
        level
            is SchemaCompatibility.Backward
                or SchemaCompatibility.BackwardTransitive
                or SchemaCompatibility.Full
                or SchemaCompatibility.FullTransitive;

    /// <summary>Returns whether the level requires that the previous schema can read new records.</summary>
    public static bool IncludesForward(this SchemaCompatibility level) =>
        level
            is SchemaCompatibility.Forward
                or SchemaCompatibility.ForwardTransitive
                or SchemaCompatibility.Full
                or SchemaCompatibility.FullTransitive;

    /// <summary>Returns whether the level drops any guarantee of the previous level.</summary>
    public static bool IsWeakerThan(this SchemaCompatibility level, SchemaCompatibility previous) =>
        (previous.IncludesBackward() && !level.IncludesBackward())
        || (previous.IncludesForward() && !level.IncludesForward())
        || (previous.IsTransitive() && !level.IsTransitive());

    /// <summary>
    /// Returns the subject's own level, or the registry's level by default. Returns null if the subject has no level
    /// and the registry is unknown.
    /// </summary>
    public static SchemaCompatibility? EffectiveCompatibility(this IRelatedResources related, Schema schema) =>
        schema.Spec.Compatibility ?? related.RegistryOf(schema)?.Spec.Compatibility;

    /// <summary>Returns whether the level compares a new schema with all versions.</summary>
    public static bool IsTransitive(this SchemaCompatibility level) =>
        level
            is SchemaCompatibility.BackwardTransitive
                or SchemaCompatibility.ForwardTransitive
                or SchemaCompatibility.FullTransitive;
}

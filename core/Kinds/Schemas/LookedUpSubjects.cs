using GitOpsKafka.Core.Kinds.Karapace.Registries;

namespace GitOpsKafka.Core.Kinds.Schemas;

/// <summary>
/// Compares a schema with the result of its lookup. Only what the manifest declares is compared. Pure.
/// </summary>
internal static class LookedUpSubjects
{
    /// <param name="view">Null if the subject was not observed.</param>
    public static Comparison Compare(ResourceDifference difference, Schema schema, SubjectView? view, bool isReadOnly)
    {
        if (view?.Failure is { } failure)
            return Comparison.Empty with { Unreadable = failure };
        if (view is null || view.LookupHash != schema.LookupHash())
            return Comparison.Unknown;

        var effects = ImmutableArray.CreateBuilder<Effect>();
        var deltas = ImmutableArray.CreateBuilder<FieldDelta>();
        if (schema.Spec.Compatibility is { } level && level != view.Level && !IsImportedNone(difference, level, view))
        {
            effects.Add(new SchemaEffect.SetCompatibility(schema.SubjectName, level));
            var actual = view.Level is { } own ? Print.EnumValue(own) : null;
            deltas.Add(Comparison.Delta("registry.compatibility", actual, Print.EnumValue(level)));
        }

        var isMissing = view.Registration.Version == 0;
        var recorded = difference.Live is { } live ? ResourceJson.TryRead<Schema>(live.Json)?.Status : null;
        var isSettled = difference is { IsManifestApplied: true, HasUnfinishedWork: false, ClusterMissingSince: null };
        if (isMissing)
        {
            effects.Add(new SchemaEffect.RegisterSchema(schema.SubjectName, schema.Spec.Type));
            if (isReadOnly || (isSettled && recorded?.Id is not null))
                deltas.Add(Comparison.Delta("registry.schema", null, $"a version of subject {schema.SubjectName}"));
        }
        else
        {
            // Another client's version cannot be removed. Manage reports it once, and Observe until the manifest has
            // it.
            var expected =
                isReadOnly ? view.Registration.Version
                : isSettled ? recorded?.Version
                : null;
            if (expected is not null && expected != view.LatestVersion)
                deltas.Add(Comparison.Delta("registry.version", view.LatestVersion, expected));
        }

        var isRecorded = recorded?.Id == view.Registration.Id && recorded.Version == view.LatestVersion;
        return new Comparison(effects.ToImmutable(), deltas.ToImmutable())
        {
            AccurateStall = isMissing && isReadOnly ? ServiceReasons.SchemaNotRegistered : null,
            IsStatusOutdated = !isMissing && !isRecorded,
        };
    }

    /// <summary>
    /// Returns whether NONE may be in the manifest only because an earlier import copied it from a subject without a
    /// level. Setting it would disable the registry's check, so it is set only when the spec changes.
    /// </summary>
    private static bool IsImportedNone(ResourceDifference difference, SchemaCompatibility level, SubjectView view) =>
        level == SchemaCompatibility.None
        && view.IsMissingLevelReportedAsNone
        && difference.Live is { } live
        && live.IsStatusCurrent
        && !difference.Deltas.Any(delta => delta.Path.StartsWith("spec", StringComparison.Ordinal));
}

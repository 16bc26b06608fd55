using GitOpsKafka.Core.Kinds.Karapace.Registries;

namespace GitOpsKafka.Core.Kinds.Schemas;

/// <summary>
/// Compares a schema with the list of all subjects. Schema texts are not compared with the registry, because
/// registries normalize them in their own format. Instead, a worker looks up the registration of the schema. After
/// that, the latest version of the subject shows whether another client has changed it. Pure.
/// </summary>
internal static class ListedSubjects
{
    /// <param name="hasNewReferences">Whether a schema that this one follows has changed since the last attempt.</param>
    public static Comparison Compare(
        ResourceDifference difference,
        Schema schema,
        RegistryView registry,
        bool hasNewReferences
    )
    {
        var latestVersion = registry.Subjects.GetValueOrDefault(schema.SubjectName);
        // The rejected schema may be compatible with a different latest version.
        var versionBeforeDrift =
            registry.Place is null
            && RecordedVersion(difference) is { } recordedVersion
            && recordedVersion != latestVersion
                ? recordedVersion
                : (int?)null;
        var rejection = registry.Place is null && versionBeforeDrift is null ? ReportedRejection(difference) : null;
        var isRetried = rejection is not null && (hasNewReferences || HasLevelChanged(difference, schema, registry));
        var blocked = isRetried ? null : rejection;
        var level = blocked is null ? PlanCompatibility(difference, schema, registry) : null;
        var effects = new Effect?[]
        {
            level,
            blocked is null && NeedsRegistration(difference, schema, registry, latestVersion)
                ? new SchemaEffect.RegisterSchema(schema.SubjectName, schema.Spec.Type)
                : null,
        }
            .OfType<Effect>()
            .ToList();
        // The level of a rejected schema was never set, so its difference is not drift.
        var driftedLevel = ReportedRejection(difference) is null ? level : null;
        var drift = FindDrift(difference, schema, versionBeforeDrift, latestVersion, registry, driftedLevel);
        // The reconciler does not repeat a recent request, so each level needs its own.
        if (isRetried)
            drift = drift with { Occurrences = [$"{registry.Compatibility}"] };
        return drift with
        {
            Effects = [.. effects],
            Block = blocked,
            IsStatusOutdated =
                difference.IsUnsettled || difference.ClusterMissingSince is not null || versionBeforeDrift is not null,
        };
    }

    /// <summary>Returns whether the subject inherits another level than the one that rejected the schema.</summary>
    private static bool HasLevelChanged(ResourceDifference difference, Schema schema, RegistryView registry)
    {
        if (schema.Spec.Compatibility is not null || registry.Compatibility is not { } current)
            return false;
        // A rejection without a level gets one retry, which records it.
        return (LiveRelatedResources.Read(difference.Live!) as Schema)?.Status?.RejectedAtLevel != current;
    }

    /// <summary>
    /// Returns whether the schema is not a version of the subject. The registry's response decides if there is one, and
    /// otherwise the status from the last lookup does.
    /// </summary>
    private static bool NeedsRegistration(
        ResourceDifference difference,
        Schema schema,
        RegistryView registry,
        int latestVersion
    ) =>
        registry.Place is { } registration
            ? registration.Version == 0
            : latestVersion == 0
                || latestVersion < RecordedVersion(difference)
                || LiveSpecOf(difference) is not { } liveSpec
                || !(difference.Live!.IsConditionTrue("Ready") || SubjectStatus.IsUnknown(difference.Live))
                || liveSpec.Schema != schema.Spec.Schema
                || liveSpec.Type != schema.Spec.Type
                || !liveSpec.References.SequenceEqual(schema.Spec.References);

    /// <summary>
    /// Plans the compatibility level of the subject. If the level was not queried, the live resource is assumed to
    /// reflect it.
    /// </summary>
    private static SchemaEffect.SetCompatibility? PlanCompatibility(
        ResourceDifference difference,
        Schema schema,
        RegistryView registry
    ) =>
        CurrentCompatibility(difference, schema, registry) != schema.Spec.Compatibility
            ? new SchemaEffect.SetCompatibility(schema.SubjectName, schema.Spec.Compatibility)
            : null;

    private static SchemaCompatibility? CurrentCompatibility(
        ResourceDifference difference,
        Schema schema,
        RegistryView registry
    ) =>
        registry.Levels.TryGetValue(schema.SubjectName, out var reported)
            ? reported
            : LiveSpecOf(difference)?.Compatibility;

    /// <summary>
    /// Returns the drift, which is everything that differs although the manifest was applied. Each period without the
    /// registry, and each loss of the schema, counts as a separate occurrence.
    /// </summary>
    private static Comparison FindDrift(
        ResourceDifference difference,
        Schema schema,
        int? recordedVersion,
        int latestVersion,
        RegistryView registry,
        SchemaEffect.SetCompatibility? level
    )
    {
        var deltas = new List<FieldDelta>();
        if (recordedVersion is not null)
            deltas.Add(
                new FieldDelta(
                    "registry.version",
                    ToJson(recordedVersion),
                    latestVersion == 0 ? null : ToJson(latestVersion)
                )
            );
        if (level is not null)
            deltas.Add(
                new FieldDelta(
                    "registry.compatibility",
                    ToJson(CurrentCompatibility(difference, schema, registry)),
                    ToJson(schema.Spec.Compatibility)
                )
            );
        var isSettled =
            difference.IsManifestApplied
            && difference.Live is not null
            && !difference.HasUnfinishedWork
            && difference.ClusterMissingSince is null;
        var occurrence = difference.ClusterMissingSince
            ?? (isSettled ? SubjectStatus.LostSince(difference.Live!) : null);
        return new Comparison([], isSettled ? [.. deltas] : [])
        {
            Occurrences = occurrence is null ? [] : [occurrence],
        };
    }

    /// <summary>
    /// Returns the rejection from the status as a block, because the registry would reject the same schema again.
    /// </summary>
    public static BlockReason? ReportedRejection(ResourceDifference difference) =>
        difference is { IsManifestApplied: true, HasUnfinishedWork: false, Live: { } live }
        && live.FindTrueCondition("Stalled") is { Reason: SchemaPlanning.RefusedByRegistry } stalled
            ? new BlockReason(SchemaPlanning.RefusedByRegistry, stalled.Message)
            : null;

    /// <summary>
    /// Returns the latest version at the time of the last check by a worker, or null before the first check.
    /// </summary>
    private static int? RecordedVersion(ResourceDifference difference) => difference.Live?.Status.Number("version");

    private static SchemaSpec? LiveSpecOf(ResourceDifference difference) =>
        difference.Live is { } live ? ResourceJson.TryRead<Schema>(live.Json)?.AsRecorded().Spec : null;

    private static JsonElement? ToJson(int? version) => JsonSerializer.SerializeToElement(version);

    private static JsonElement? ToJson(SchemaCompatibility? level) =>
        level is { } known ? JsonSerializer.SerializeToElement(Print.EnumValue(known)) : null;
}

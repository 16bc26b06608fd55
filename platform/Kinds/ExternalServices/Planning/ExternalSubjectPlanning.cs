using System.Collections.Immutable;
using System.Text.Json;
using GitOpsKafka.Platform.Kinds.ExternalClusters.Planning;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.ExternalServices.Planning;

/// <summary>Plans a subject of an external registry. Only what the manifest declares is compared.</summary>
internal static class ExternalSubjectPlanning
{
    /// <summary>Returns everything that the plan reads besides the resource, or null without a live registry.</summary>
    public static SubjectState? StateOf(Schema schema, ObservedState observed) =>
        observed.FindExternalService(schema.RegistryKey) is { } registry
            ? new SubjectState(
                registry,
                FindView(schema, observed),
                observed.ViewsOf<SubjectListing>().GetValueOrDefault(schema.RegistryKey)?.Ids?.Loss
            )
            : null;

    public static SubjectView? FindView(Schema schema, ObservedState observed) =>
        observed
            .ViewsOf<SubjectListing>()
            .GetValueOrDefault(schema.RegistryKey)
            ?.Subjects.GetValueOrDefault(schema.SubjectName);

    public static Change? Plan(ResourceDifference difference, Schema schema, ObservedState observed)
    {
        if (StateOf(schema, observed) is not { } state)
            return ExternalPlanning.PlanUnobserved(difference);

        var planning = new ExternalPlanning(difference, state.Registry.ToServer());
        if (state.Registry.CheckOwnership(schema) is { } foreign)
            return planning.Exclude(foreign);
        var registers =
            state.Registry.Common.Mode == ManagementMode.Manage
            && state.View is { Failure: null, Registration.Version: 0 }
            && state.View.LookupHash == schema.LookupHash();
        if (SchemaIdPlanning.Plan(difference, schema, state.Loss, registers) is { } stopped)
            return stopped;
        return state.View switch
        {
            { Failure: { } failure } => planning.PlanUnreadable(failure),
            { } view when view.LookupHash == schema.LookupHash() => planning.Plan(
                Compare(difference, schema, view, state.Registry.Common.Mode)
            ),
            _ => ExternalPlanning.PlanUnobserved(difference),
        };
    }

    private static Comparison Compare(
        ResourceDifference difference,
        Schema schema,
        SubjectView view,
        ManagementMode mode
    )
    {
        var effects = ImmutableArray.CreateBuilder<Effect>();
        var deltas = ImmutableArray.CreateBuilder<FieldDelta>();
        if (schema.Spec.Compatibility is { } level && level != view.Level && !IsImportedNone(difference, level, view))
        {
            effects.Add(new SchemaEffect.SetCompatibility(schema.SubjectName, level));
            var actual = view.Level is { } own ? Print.EnumValue(own) : null;
            deltas.Add(Delta("registry.compatibility", actual, Print.EnumValue(level)));
        }

        var isMissing = view.Registration.Version == 0;
        var recorded = difference.Live is { } live ? ResourceJson.TryRead<Schema>(live.Json)?.Status : null;
        var isSettled = difference is { IsManifestApplied: true, HasUnfinishedWork: false, ClusterMissingSince: null };
        if (isMissing)
        {
            effects.Add(new SchemaEffect.RegisterSchema(schema.SubjectName, schema.Spec.Type));
            if (mode == ManagementMode.Observe || (isSettled && recorded?.Id is not null))
                deltas.Add(Delta("registry.schema", null, $"a version of subject {schema.SubjectName}"));
        }
        else
        {
            // Another client's version cannot be removed. Manage reports it once, and Observe until the manifest has
            // it.
            var expected =
                mode == ManagementMode.Observe ? view.Registration.Version
                : isSettled ? recorded?.Version
                : null;
            if (expected is not null && expected != view.LatestVersion)
                deltas.Add(Delta("registry.version", view.LatestVersion, expected));
        }

        var isRecorded = recorded?.Id == view.Registration.Id && recorded.Version == view.LatestVersion;
        return new Comparison(effects.ToImmutable(), deltas.ToImmutable())
        {
            AccurateStall = isMissing && mode == ManagementMode.Observe ? ServiceReasons.SchemaNotRegistered : null,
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

    private static FieldDelta Delta(string path, object? actual, object desired) =>
        new(
            path,
            actual is null ? null : JsonSerializer.SerializeToElement(actual),
            JsonSerializer.SerializeToElement(desired)
        );

    /// <param name="View">Null if the subject was not observed.</param>
    internal sealed record SubjectState(ExternalService Registry, SubjectView? View, SchemaIdLoss? Loss);
}

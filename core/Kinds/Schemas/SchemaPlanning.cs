using GitOpsKafka.Core.Kinds.Karapace;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.Rules;

namespace GitOpsKafka.Core.Kinds.Schemas;

/// <summary>Plans one schema: the Schema resource and, if the registry responded, its subject.</summary>
internal static class SchemaPlanning
{
    /// <summary>
    /// The reason in the status when the registry has rejected the schema. It is also the reason why the change is then
    /// blocked.
    /// </summary>
    public const string RefusedByRegistry = nameof(RefusedByRegistry);

    public static Rule ModeRule { get; } = KarapaceRules.Mode<Schema>(schema => schema.Spec.Mode);

    /// <param name="schema">The desired schema with its <see cref="ReferencedVersions"/>.</param>
    public static Change? Plan(ResourceDifference difference, Schema schema, ObservedState observed)
    {
        if (KarapaceGuards.NotServed([ModeRule], schema, NoRelatedResources.Instance) is { } notServed)
            return difference.ToChange([], ExternalDifferences.None, notServed);
        var policy = ServerPolicy.Of(schema.RegistryKey, observed);
        var foreign = policy.CheckOwnership(schema);
        if (foreign is not null || SubjectState.Of(schema, observed) is not { } state)
        {
            var rejection = ListedSubjects.ReportedRejection(difference);
            return policy.Plan(difference, Comparison.Unknown with { Exclusion = foreign, Block = rejection });
        }

        var hasNewReferences =
            difference is { IsManifestApplied: true, Live: { } live }
            && LiveRelatedResources.Read(live) is Schema applied
            && applied.FollowedSubjects().Any()
            && !applied.AsRecorded().Spec.References.SequenceEqual(schema.Spec.References);
        var comparison = state.List is { } list
            ? ListedSubjects.Compare(difference, schema, list, hasNewReferences)
            : LookedUpSubjects.Compare(difference, schema, state.Lookup, policy.IsReadOnly);
        // A schema that this one follows has changed. That is a change of the desired state, and not drift.
        if (hasNewReferences)
            comparison = comparison with
            {
                Deltas = policy.IsReadOnly ? comparison.Deltas : [],
                IsStatusOutdated = true,
                IsObservationOutdated = true,
                Occurrences = null,
                Rotation = schema.LookupHash(),
            };
        var registers = !policy.IsReadOnly && comparison.Effects.Any(effect => effect is SchemaEffect.RegisterSchema);
        return SchemaIdPlanning.Plan(difference, schema, state.Ids?.Loss, registers)
            ?? policy.Plan(difference, comparison);
    }
}

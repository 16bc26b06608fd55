using GitOpsKafka.Platform.Kinds.Karapace;
using GitOpsKafka.Platform.Kinds.Karapace.Registries;
using GitOpsKafka.Platform.Kinds.Karapace.Rules;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Servers;

namespace GitOpsKafka.Platform.Kinds.Schemas;

/// <summary>Plans one schema: the Schema resource and, if the registry responded, its subject.</summary>
internal static class SchemaPlanning
{
    /// <summary>
    /// The reason in the status when the registry has rejected the schema. It is also the reason why the change is then
    /// blocked.
    /// </summary>
    public const string RefusedByRegistry = nameof(RefusedByRegistry);

    public static Rule ModeRule { get; } = KarapaceRules.Mode<Schema>(schema => schema.Spec.Mode);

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

        var comparison = state.List is { } list
            ? ListedSubjects.Compare(difference, schema, list)
            : LookedUpSubjects.Compare(difference, schema, state.Lookup, policy.IsReadOnly);
        var registers = !policy.IsReadOnly && comparison.Effects.Any(effect => effect is SchemaEffect.RegisterSchema);
        return SchemaIdPlanning.Plan(difference, schema, state.Ids?.Loss, registers)
            ?? policy.Plan(difference, comparison);
    }
}

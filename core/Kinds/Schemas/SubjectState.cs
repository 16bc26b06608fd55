using GitOpsKafka.Core.Kinds.Karapace.Registries;

namespace GitOpsKafka.Core.Kinds.Schemas;

/// <summary>Everything that the plan of a schema reads besides the resource. Immutable.</summary>
/// <param name="List">All subjects of the registry; null if its list cannot be trusted.</param>
/// <param name="Lookup">The subject alone, in such a registry; null if it was not observed.</param>
public sealed record SubjectState(ServerPolicy Policy, RegistryView? List, SubjectView? Lookup, SchemaIdCheck? Ids)
{
    public bool IsObserved => List is not null || Lookup is not null;

    /// <summary>Where the registry has the schema; null if it lacks the schema or was not queried for it.</summary>
    public SchemaRegistration? Registration =>
        (List?.Place ?? Lookup?.Registration) is { Version: > 0 } found ? found : null;

    /// <returns>Null if nothing is known about the registry.</returns>
    public static SubjectState? Of(Schema schema, ObservedState observed)
    {
        var policy = ServerPolicy.Of(schema.RegistryKey, observed);
        if (!policy.HasLimitedAccess)
            return observed.Registries.TryGetValue(schema.RegistryKey, out var list)
                ? new SubjectState(policy, list, null, list.Ids)
                : null;
        var lookups = observed.ViewsOf<SubjectListing>().GetValueOrDefault(schema.RegistryKey);
        return policy.IsKnown
            ? new SubjectState(policy, null, lookups?.Subjects.GetValueOrDefault(schema.SubjectName), lookups?.Ids)
            : null;
    }

    /// <returns>0 if the subject does not exist.</returns>
    public int LatestVersionOf(Schema schema) =>
        List?.Subjects.GetValueOrDefault(schema.SubjectName) ?? Lookup?.LatestVersion ?? 0;
}

using GitOpsKafka.Platform.Kinds.Schemas;

namespace GitOpsKafka.Adapters.Registries;

/// <summary>Queries the references between the schemas of one registry. Thread-safe.</summary>
internal sealed class SchemaReferences(RegistryCalls calls)
{
    /// <summary>
    /// Checks that the referenced versions exist. A reference without a version gets the latest one, so that a plan can
    /// look up a schema whose referenced Schema is not live yet.
    /// </summary>
    /// <returns>The spec to send, and the first reference that is not registered, or null.</returns>
    public async Task<(SchemaSpec Spec, SchemaReference? Missing)> ResolveAsync(
        SchemaSpec spec,
        CancellationToken cancellationToken
    )
    {
        var references = new List<SchemaReference>();
        foreach (var reference in spec.References)
        {
            var operation = $"look up the referenced subject {reference.Subject}";
            var path = RegistryQueries.PathOf(reference.Subject, reference.Version);
            if (await calls.GetAsync(operation, path, cancellationToken) is not { } found)
                return (spec, reference);
            references.Add(reference with { Version = reference.Version ?? found.GetProperty("version").GetInt32() });
        }

        return (spec with { References = references }, null);
    }

    /// <summary>
    /// Returns a subject that is not deleted and references a version of the subject, or null if there is none.
    /// Karapace also counts soft-deleted schemas until they are deleted permanently, but a permanent deletion would
    /// make the records with their ids unreadable.
    /// </summary>
    public async Task<string?> FindLiveReferrerAsync(string subject, CancellationToken cancellationToken)
    {
        var versions = $"{RegistryCalls.PathOf(subject)}/versions";
        foreach (
            var version in await calls.ListAsync($"list versions of subject {subject}", versions, cancellationToken)
        )
        {
            foreach (
                var id in await calls.ListAsync(
                    $"list the schemas that reference subject {subject}",
                    $"{versions}/{version.GetInt32()}/referencedby",
                    cancellationToken
                )
            )
            {
                var users = await calls.ListAsync(
                    $"list the subjects that use schema {id}",
                    $"schemas/ids/{id.GetInt32()}/versions",
                    cancellationToken
                );
                if (users.Select(user => user.GetProperty("subject").GetString()).FirstOrDefault() is { } referrer)
                    return referrer;
            }
        }

        return null;
    }
}

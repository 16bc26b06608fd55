using GitOpsKafka.Platform.Kinds.Schemas;

namespace GitOpsKafka.Adapters.Registries;

/// <summary>Queries the references between the schemas of one registry. Thread-safe.</summary>
internal sealed class SchemaReferences(RegistryCalls calls)
{
    /// <summary>
    /// Describes the first reference of the schema that is not registered, or returns null if all are registered.
    /// </summary>
    public async Task<string?> FindMissingAsync(Schema schema, CancellationToken cancellationToken)
    {
        foreach (var reference in schema.Spec.References)
        {
            var description = $"subject {reference.Subject} version {reference.Version} (referenced by {schema.Key})";
            var path = $"{RegistryCalls.PathOf(reference.Subject)}/versions/{reference.Version}";
            if (await calls.GetAsync($"look up {description}", path, cancellationToken) is null)
                return description;
        }

        return null;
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

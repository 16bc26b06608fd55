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
            if (
                await calls.RequestAsync(
                    $"look up {description}",
                    HttpMethod.Get,
                    $"{RegistryCalls.PathOf(reference.Subject)}/versions/{reference.Version}",
                    null,
                    cancellationToken
                )
                is null
            )
                return description;
        }

        return null;
    }

    /// <summary>
    /// Returns whether a schema that is not deleted references the latest version of the subject. Karapace also counts
    /// soft-deleted schemas until they are deleted permanently, but a permanent deletion would make the records with
    /// their ids unreadable.
    /// </summary>
    public async Task<bool> HasLiveReferencesAsync(string subject, CancellationToken cancellationToken)
    {
        foreach (
            var id in await calls.ListAsync(
                $"list the schemas that reference subject {subject}",
                $"{RegistryCalls.PathOf(subject)}/versions/latest/referencedby",
                cancellationToken
            )
        )
        {
            if (
                (
                    await calls.ListAsync(
                        $"list the subjects that use schema {id}",
                        $"schemas/ids/{id}/versions",
                        cancellationToken
                    )
                ).Any()
            )
                return true;
        }

        return false;
    }
}

using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Core.Ports;

/// <summary>
/// A client for one schema registry. Failures throw <see cref="ServerApiException"/>. "Not found" is a return value,
/// which is used only if the registry reported it. Implementations are thread-safe. Source:
/// https://docs.confluent.io/platform/current/schema-registry/develop/api.html.
/// </summary>
public interface ISchemaRegistry
{
    /// <summary>The value of <see cref="ServerApiException.Server"/> for errors from a registry.</summary>
    const string Server = "Registry";

    /// <summary>The <see cref="ServerApiException.Reason"/> of a deletion that a reference prevents.</summary>
    const string SubjectReferenced = nameof(SubjectReferenced);

    /// <summary>Previews changes. Null if the client cannot do that, so that a plan lists them as unchecked.</summary>
    IRegistryQueries? Queries => null;

    /// <summary>
    /// Describes all subjects. It takes three requests regardless of the number of subjects, plus one for each subject
    /// whose compatibility level is requested.
    /// </summary>
    /// <param name="subjectsWithCompatibility">The subjects whose own compatibility level is read.</param>
    Task<RegistryView> DescribeAsync(
        IReadOnlyCollection<string> subjectsWithCompatibility,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Returns the names of the subjects that are not deleted. The default implementation describes all subjects.
    /// </summary>
    async Task<List<string>> ListSubjectsAsync(CancellationToken cancellationToken) =>
        [.. (await DescribeAsync([], cancellationToken)).Subjects.Keys];

    /// <summary>Sends a cheap request that needs no permission on a particular subject.</summary>
    Task ProbeAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Describes only the subject of a schema, with requests that every registry supports and that need no permission
    /// on other subjects.
    /// </summary>
    /// <param name="previous">An earlier result, which saves the lookup if the subject is unchanged; or null.</param>
    Task<SubjectView> DescribeSubjectAsync(Schema schema, SubjectView? previous, CancellationToken cancellationToken);

    /// <summary>Describes the subject of a schema, and looks up the version of the schema in that subject.</summary>
    Task<RegistryView> FindAsync(Schema schema, CancellationToken cancellationToken);

    /// <summary>Returns the schema with an ID, even if it is soft-deleted, or null if the ID does not exist.</summary>
    /// <param name="subject">The subject that uses the ID, which selects the context of the registry.</param>
    Task<StoredSchema?> ReadSchemaAsync(int id, string subject, CancellationToken cancellationToken);

    /// <summary>Returns the schema ID of a version, or null if the version does not exist or is deleted.</summary>
    Task<int?> FindIdAsync(string subject, int version, CancellationToken cancellationToken);

    /// <summary>
    /// Returns the schema ID of a version even if it is soft-deleted, or null if the version does not exist. The
    /// default implementation suits a registry in which <see cref="ReadSchemaAsync"/> finds every such ID.
    /// </summary>
    Task<int?> FindIdIncludingDeletedAsync(string subject, int version, CancellationToken cancellationToken) =>
        FindIdAsync(subject, version, cancellationToken);

    /// <summary>
    /// Registers the schema as a version of its subject, unless it is already registered. Referenced schemas must be
    /// registered first. While one is missing, the failure is <see cref="MissingReference"/>.
    /// </summary>
    Task RegisterAsync(Schema schema, CancellationToken cancellationToken);

    /// <summary>Sets a compatibility level.</summary>
    /// <param name="subject">The subject, or null for the registry's default level.</param>
    /// <param name="level">The level. Null removes the subject's own level, and is valid only with a subject.</param>
    Task SetCompatibilityAsync(string? subject, SchemaCompatibility? level, CancellationToken cancellationToken);

    /// <summary>
    /// Soft-deletes all versions of a subject, so clients can still look up its schemas by ID. While other schemas
    /// reference the subject, the failure is retriable and has the reason <see cref="SubjectReferenced"/>.
    /// </summary>
    /// <returns>False if the subject did not exist, or if it is kept because deleted schemas reference it.</returns>
    Task<bool> DeleteAsync(string subject, CancellationToken cancellationToken);

    /// <summary>The failure is not a rejection, because a producer or another change may register the version.</summary>
    static ServerApiException MissingReference(Schema schema, SchemaReference reference)
    {
        var problem = reference.Version is { } version
            ? $"version {version} of subject {reference.Subject}, which is not in the registry; register that "
                + "version, or omit the version of the reference to follow the Schema of that subject"
            : $"subject {reference.Subject}, which no Schema has registered; declare that Schema, or set the version "
                + "of the reference";
        return new ServerApiException(isRejection: false, $"{schema.Key} references {problem}")
        {
            Server = Server,
            Reason = ReferencedVersions.ReferenceNotRegistered,
        };
    }
}

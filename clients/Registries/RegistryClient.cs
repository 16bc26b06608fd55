using GitOpsKafka.Clients.Http;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Clients.Registries;

/// <summary>The HTTP client for one schema registry. Thread-safe.</summary>
/// <remarks>The client of Confluent.SchemaRegistry always follows redirects (decision 0037).</remarks>
internal sealed class RegistryClient(RegistryCalls calls) : ISchemaRegistry
{
    private readonly RegistryQueries _queries = new(calls);

    /// <summary>
    /// Makes it a rejection with this reason if the registry reports a subject as missing during its registration.
    /// Karapace does so for a user without permission. Null if that is a transient failure.
    /// </summary>
    public string? HiddenSubjectReason { get; init; }

    public IRegistryQueries Queries => _queries;

    public Task ProbeAsync(CancellationToken cancellationToken) => ListSubjectsAsync("?limit=1", cancellationToken);

    /// <summary>Returns the names of the subjects that are not deleted.</summary>
    public Task<List<string>> ListSubjectsAsync(CancellationToken cancellationToken) =>
        ListSubjectsAsync("", cancellationToken);

    /// <summary>
    /// Returns the latest version of a subject with its own compatibility level, or null if it is gone. If both that
    /// level and the global level are NONE, the level is omitted, because the subject may only inherit it.
    /// </summary>
    public Task<Schema?> ReadLatestAsync(string subject, CancellationToken cancellationToken) =>
        RegistryCalls.ReadAsync<Schema?>($"read subject {subject}", async () =>
        {
            var path = $"{RegistryCalls.PathOf(subject)}/versions/latest";
            var response = await calls.GetAsync($"read subject {subject}", path, cancellationToken);
            if (InContextOf(subject, response) is not { } latest)
                return null;
            var level = await GetCompatibilityAsync(subject, cancellationToken);
            if (
                level == SchemaCompatibility.None
                && (
                    await InheritsLevelAsync(subject, cancellationToken)
                    || await GetGlobalCompatibilityAsync(cancellationToken) == SchemaCompatibility.None
                )
            )
                level = null;
            return new Schema
            {
                Spec = SpecOf(latest) with { Subject = subject, Compatibility = level },
                Status = new SchemaStatus { Version = Optional<int?>(latest, "version") },
            };
        });

    public Task<SubjectView> DescribeSubjectAsync(
        Schema schema,
        SubjectView? previous,
        CancellationToken cancellationToken
    ) => RegistryCalls.ReadAsync($"look up subject {schema.SubjectName}", async () =>
        {
            var hash = schema.LookupHash();
            var versions = await _queries.ListVersionsAsync(
                schema.SubjectName,
                includeDeleted: false,
                cancellationToken
            );
            var registration = SchemaRegistration.None;
            if (
                previous is { Registration.Version: > 0 }
                && previous.LookupHash == hash
                && previous.Versions.SequenceEqual(versions)
            )
                registration = previous.Registration;
            else if (!versions.IsEmpty)
                registration = RegistrationOf(await LookUpAsync(schema, cancellationToken));
            var level = schema.Spec.Compatibility is null
                ? null
                : await GetCompatibilityAsync(schema.SubjectName, cancellationToken);
            var isInherited =
                level == SchemaCompatibility.None && await InheritsLevelAsync(schema.SubjectName, cancellationToken);
            return new SubjectView(hash, versions, registration)
            {
                Level = isInherited ? null : level,
                IsMissingLevelReportedAsNone = isInherited,
            };
        });

    public Task<RegistryView> DescribeAsync(
        IReadOnlyCollection<string> subjectsWithCompatibility,
        CancellationToken cancellationToken
    ) => RegistryCalls.ReadAsync("read subjects", async () =>
        {
            var global = await GetGlobalCompatibilityAsync(cancellationToken);
            // Karapace includes deleted subjects in the list of latest schemas, so that list is filtered by this one.
            var activeSubjects = (await ListSubjectsAsync(cancellationToken)).ToHashSet<string?>(
                StringComparer.Ordinal
            );
            var latestSchemas = await calls.ListAsync(
                "list schemas",
                "schemas?latestOnly=true",
                schema => schema,
                cancellationToken
            );
            var subjectLevels = await Task.WhenAll(
                subjectsWithCompatibility.Select(async subject =>
                    KeyValuePair.Create(subject, await GetCompatibilityAsync(subject, cancellationToken))
                )
            );
            return new RegistryView(
                latestSchemas
                    .Where(schema => activeSubjects.Contains(schema.GetProperty("subject").GetString()))
                    .ToImmutableSortedDictionary(
                        schema => schema.GetProperty("subject").GetString()!,
                        schema => schema.GetProperty("version").GetInt32(),
                        StringComparer.Ordinal
                    ),
                global
            )
            {
                Levels = subjectLevels.ToImmutableDictionary(StringComparer.Ordinal),
            };
        });

    public Task<RegistryView> FindAsync(Schema schema, CancellationToken cancellationToken) =>
        RegistryCalls.ReadAsync($"look up subject {schema.SubjectName}", async () =>
        {
            var subject = schema.SubjectName;
            var exists =
                (await _queries.ListVersionsAsync(subject, includeDeleted: false, cancellationToken)).Length > 0;
            var match = exists ? await LookUpAsync(schema, cancellationToken) : null;
            var subjects = ImmutableSortedDictionary.Create<string, int>(StringComparer.Ordinal);
            // Include deleted versions, as the list of latest schemas does. Otherwise the two views would differ until
            // a newer version is registered.
            if (exists)
            {
                var versions = await _queries.ListVersionsAsync(subject, includeDeleted: true, cancellationToken);
                subjects = subjects.Add(subject, versions.Max());
            }
            return new RegistryView(subjects)
            {
                Levels = ImmutableDictionary<string, SchemaCompatibility?>.Empty.Add(
                    subject,
                    await GetCompatibilityAsync(subject, cancellationToken)
                ),
                Place = RegistrationOf(match),
                // Only a new version of an existing subject can be incompatible.
                Compatibility = exists && match is null ? await GetGlobalCompatibilityAsync(cancellationToken) : null,
            };
        });

    public Task<StoredSchema?> ReadSchemaAsync(int id, string subject, CancellationToken cancellationToken) =>
        RegistryCalls.ReadAsync<StoredSchema?>($"read schema {id}", async () =>
        {
            // Each context of Confluent Schema Registry has its own IDs.
            var context = HasContext(subject) ? $"&subject={Uri.EscapeDataString(subject)}" : "";
            var path = $"schemas/ids/{id}?fetchMaxId=true{context}";
            return await calls.GetAsync($"read schema {id}", path, cancellationToken) is { } found
                ? new StoredSchema(
                    SchemaFingerprint.Of(
                        found.GetProperty("schema").GetString() ?? "",
                        Optional<List<SchemaReference>>(found, "references") ?? []
                    ),
                    Optional<int?>(found, "maxId")
                )
                : null;
        });

    public Task<int?> FindIdAsync(string subject, int version, CancellationToken cancellationToken) =>
        ReadIdAsync(subject, version, "", cancellationToken);

    public Task<int?> FindIdIncludingDeletedAsync(string subject, int version, CancellationToken cancellationToken) =>
        ReadIdAsync(subject, version, "?deleted=true", cancellationToken);

    private Task<int?> ReadIdAsync(string subject, int version, string query, CancellationToken cancellationToken)
    {
        var operation = $"read version {version} of subject {subject}";
        var path = $"{RegistryCalls.PathOf(subject)}/versions/{version}{query}";
        return RegistryCalls.ReadAsync<int?>(operation, async () =>
            InContextOf(subject, await calls.GetAsync(operation, path, cancellationToken))?.GetProperty("id").GetInt32()
        );
    }

    public async Task RegisterAsync(Schema schema, CancellationToken cancellationToken)
    {
        var (spec, missing) = await _queries.ResolveReferencesAsync(schema.Spec, cancellationToken);
        if (missing is not null)
            throw ISchemaRegistry.MissingReference(schema, missing);
        var operation = $"register the schema of subject {schema.SubjectName}";
        var path = $"{RegistryCalls.PathOf(schema.SubjectName)}/versions";
        if (await calls.RequestAsync(operation, HttpMethod.Post, path, BodyOf(spec), cancellationToken) is null)
        {
            throw RegistryCalls.Failure(
                isRejection: HiddenSubjectReason is not null,
                $"{operation}: the registry reported that the subject does not exist; "
                    + "check that the admin user has access to it",
                reason: HiddenSubjectReason
            );
        }
    }

    public Task SetCompatibilityAsync(
        string? subject,
        SchemaCompatibility? level,
        CancellationToken cancellationToken
    ) =>
        calls.RequestAsync(
            $"set the compatibility level{(subject is null ? "" : $" of subject {subject}")}",
            level is null ? HttpMethod.Delete : HttpMethod.Put,
            subject is null ? "config" : $"config/{PathSegment.Of(subject)}",
            level is null ? null : new { Compatibility = level },
            cancellationToken
        );

    public async Task<bool> DeleteAsync(string subject, CancellationToken cancellationToken)
    {
        try
        {
            return await calls.RequestAsync(
                $"delete subject {subject}",
                HttpMethod.Delete,
                RegistryCalls.PathOf(subject),
                null,
                cancellationToken
            )
                is not null;
        }
        catch (ServerApiException failure) when (failure.Code == RegistryCalls.ReferenceExists)
        {
            var referrer = await _queries.FindLiveReferrerAsync(subject, cancellationToken);
            if (referrer is null)
                return false;

            // This is not a rejection, because the same commit may be about to delete the other subject.
            throw RegistryCalls.Failure(
                isRejection: false,
                $"delete subject {subject}: subject {referrer} references it; delete that subject first, or restore "
                    + "the manifest",
                failure,
                ISchemaRegistry.SubjectReferenced
            );
        }
    }

    private Task<List<string>> ListSubjectsAsync(string query, CancellationToken cancellationToken) =>
        calls.ListAsync("list subjects", $"subjects{query}", subject => subject.GetString() ?? "", cancellationToken);

    /// <summary>
    /// Finds the version that matches the schema. A schema that the registry rejects matches no version. The registry
    /// reports the reason later, when the schema is registered.
    /// </summary>
    private async Task<JsonElement?> LookUpAsync(Schema schema, CancellationToken cancellationToken)
    {
        var (spec, missing) = await _queries.ResolveReferencesAsync(schema.Spec, cancellationToken);
        if (missing is not null)
            return null;
        try
        {
            var match = await calls.RequestAsync(
                $"look up the schema in subject {schema.SubjectName}",
                HttpMethod.Post,
                RegistryCalls.PathOf(schema.SubjectName),
                BodyOf(spec),
                cancellationToken
            );
            return InContextOf(schema.SubjectName, match);
        }
        catch (ServerApiException rejection) when (rejection is { IsRejection: true, Code: not null })
        {
            return null;
        }
    }

    private Task<SchemaCompatibility?> GetGlobalCompatibilityAsync(CancellationToken cancellationToken) =>
        _queries.ReadLevelAsync("read the global compatibility level", "config", cancellationToken);

    /// <summary>
    /// Returns whether a subject that reports the level NONE inherits another level. Apicurio Registry reports NONE
    /// for a subject without a level, whereas Confluent Schema Registry and Karapace report the error 40408.
    /// </summary>
    private async Task<bool> InheritsLevelAsync(string subject, CancellationToken cancellationToken)
    {
        var operation = $"read the effective compatibility level of subject {subject}";
        var path = $"config/{PathSegment.Of(subject)}?defaultToGlobal=true";
        return await _queries.ReadLevelAsync(operation, path, cancellationToken)
            is not (null or SchemaCompatibility.None);
    }

    /// <summary>Returns the level that the registry reports for the subject, or null if it reports none.</summary>
    private Task<SchemaCompatibility?> GetCompatibilityAsync(string subject, CancellationToken cancellationToken)
    {
        var operation = $"read the compatibility level of subject {subject}";
        return _queries.ReadLevelAsync(operation, $"config/{PathSegment.Of(subject)}", cancellationToken);
    }

    /// <summary>
    /// Drops a version of another context. Confluent Schema Registry searches all contexts if the default one has no
    /// match for an unqualified subject.
    /// </summary>
    private JsonElement? InContextOf(string subject, JsonElement? version) =>
        version is { } found
        && !calls.SelectsContext
        && !HasContext(subject)
        && HasContext(Optional<string>(found, "subject") ?? subject)
            ? null
            : version;

    private static bool HasContext(string subject) => subject.StartsWith(":.", StringComparison.Ordinal);

    internal static SchemaSpec SpecOf(JsonElement version) =>
        new()
        {
            Type = Optional<SchemaType?>(version, "schemaType") ?? SchemaType.Avro,
            Schema = version.GetProperty("schema").GetString() ?? "",
            References = Optional<List<SchemaReference>>(version, "references") ?? [],
        };

    /// <summary>Returns the default value if the response omits the property.</summary>
    internal static T? Optional<T>(JsonElement response, string name) =>
        response.TryGetProperty(name, out var value) ? value.Deserialize<T>(ResourceJson.Options) : default;

    private static SchemaRegistration RegistrationOf(JsonElement? match) =>
        match is { } found
            ? new SchemaRegistration(found.GetProperty("version").GetInt32(), found.GetProperty("id").GetInt32())
            : SchemaRegistration.None;

    internal static object BodyOf(SchemaSpec spec) =>
        new
        {
            spec.Schema,
            SchemaType = spec.Type,
            References = spec.References is { Count: > 0 } references ? references : null,
        };
}

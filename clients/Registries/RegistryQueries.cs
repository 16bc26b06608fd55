using System.Runtime.CompilerServices;
using GitOpsKafka.Clients.Http;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Clients.Registries;

/// <summary>
/// Reads versions, levels and references, and previews changes, with the routes that Confluent Schema Registry,
/// Karapace and Apicurio Registry have in common. Karapace lacks the route that tests a schema against all versions.
/// Thread-safe.
/// </summary>
internal sealed class RegistryQueries(RegistryCalls calls) : IRegistryQueries
{
    private const int InvalidSchema = 42201;

    public async Task<ImmutableArray<int>> ListVersionsAsync(
        string subject,
        bool includeDeleted,
        CancellationToken cancellationToken
    )
    {
        var operation = $"list versions of subject {subject}";
        var path = $"{RegistryCalls.PathOf(subject)}/versions{(includeDeleted ? "?deleted=true" : "")}";
        return [.. (await calls.ListAsync(operation, path, version => version.GetInt32(), cancellationToken)).Order()];
    }

    public Task<SchemaSpec?> ReadVersionAsync(string subject, int version, CancellationToken cancellationToken) =>
        GetAsync(
            $"read version {version} of subject {subject}",
            PathOf(subject, version),
            RegistryClient.SpecOf,
            cancellationToken
        );

    /// <summary>Without the parameter, Apicurio Registry reports NONE for a subject that inherits its level.</summary>
    public async Task<SchemaCompatibility?> GetEffectiveLevelAsync(string subject, CancellationToken cancellationToken)
    {
        var operation = $"read the compatibility level of subject {subject}";
        var path = $"config/{PathSegment.Of(subject)}?defaultToGlobal=true";
        return await ReadLevelAsync(operation, path, cancellationToken)
            ?? await ReadLevelAsync(operation, "config", cancellationToken);
    }

    /// <returns>Null if the registry reports no level.</returns>
    public Task<SchemaCompatibility?> ReadLevelAsync(
        string operation,
        string path,
        CancellationToken cancellationToken
    ) =>
        GetAsync(
            operation,
            path,
            config => RegistryClient.Optional<SchemaCompatibility?>(config, "compatibilityLevel"),
            cancellationToken
        );

    public async Task<SchemaTest> TestAsync(
        string subject,
        int? version,
        SchemaSpec schema,
        CancellationToken cancellationToken
    )
    {
        try
        {
            // With verbose=true, Confluent Schema Registry reports a schema that it cannot parse as incompatible.
            var test = await SendAsync("");
            return test is { Result: SchemaTestResult.Incompatible, Message: "" }
                ? await SendAsync("?verbose=true")
                : test;
        }
        catch (ServerApiException invalid) when (invalid.Code == InvalidSchema)
        {
            return new SchemaTest(SchemaTestResult.Invalid, invalid.Message);
        }

        async Task<SchemaTest> SendAsync(string query)
        {
            var operation = $"test the schema of subject {subject}";
            var body = RegistryClient.BodyOf(schema);
            var path = $"compatibility/{PathOf(subject, version)}{query}";
            if (await calls.RequestAsync(operation, HttpMethod.Post, path, body, cancellationToken) is { } response)
                return await ParseAsync(operation, response, ReadTest);
            // Karapace parses the schema before it reports that the subject does not exist.
            return version is null
                ? new SchemaTest(SchemaTestResult.Compatible)
                : throw RegistryCalls.Failure(isRejection: true, $"{operation}: version {version} was not found");
        }
    }

    public async Task<ImmutableArray<string?>> ListReferrersAsync(
        string subject,
        int version,
        CancellationToken cancellationToken
    ) => [.. await ReadReferrersAsync(subject, version, cancellationToken).ToListAsync(cancellationToken)];

    /// <summary>
    /// Returns a subject that is not deleted and references a version of the subject, or null if there is none.
    /// Karapace also counts soft-deleted schemas until they are deleted permanently, but a permanent deletion would
    /// make the records with their ids unreadable.
    /// </summary>
    public async Task<string?> FindLiveReferrerAsync(string subject, CancellationToken cancellationToken)
    {
        foreach (var version in await ListVersionsAsync(subject, includeDeleted: false, cancellationToken))
        {
            await foreach (var referrer in ReadReferrersAsync(subject, version, cancellationToken))
            {
                if (referrer is not null)
                    return referrer;
            }
        }
        return null;
    }

    /// <summary>
    /// Checks that the referenced versions exist. A reference without a version gets the latest one, so that a plan can
    /// look up a schema whose referenced Schema is not live yet.
    /// </summary>
    /// <returns>The spec to send, and the first reference that is not registered, or null.</returns>
    public async Task<(SchemaSpec Spec, SchemaReference? Missing)> ResolveReferencesAsync(
        SchemaSpec spec,
        CancellationToken cancellationToken
    )
    {
        var references = new List<SchemaReference>();
        foreach (var reference in spec.References)
        {
            var operation = $"look up the referenced subject {reference.Subject}";
            var path = PathOf(reference.Subject, reference.Version);
            if (await calls.GetAsync(operation, path, cancellationToken) is not { } found)
                return (spec, reference);
            references.Add(reference with { Version = reference.Version ?? found.GetProperty("version").GetInt32() });
        }

        return (spec with { References = references }, null);
    }

    /// <summary>Reads the referrers on demand, because each of many schemas takes a request.</summary>
    /// <returns>The subjects, and null for each schema that has none.</returns>
    private async IAsyncEnumerable<string?> ReadReferrersAsync(
        string subject,
        int version,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var operation = $"list the schemas that reference subject {subject}";
        var path = $"{PathOf(subject, version)}/referencedby";
        foreach (var id in await calls.ListAsync(operation, path, entry => entry.GetInt32(), cancellationToken))
        {
            var subjects = await calls.ListAsync(
                operation,
                $"schemas/ids/{id}/versions",
                entry => entry.GetProperty("subject").GetString(),
                cancellationToken
            );
            foreach (var referrer in subjects.DefaultIfEmpty())
                yield return referrer;
        }
    }

    private static string PathOf(string subject, int? version) =>
        $"{RegistryCalls.PathOf(subject)}/versions/{version?.ToString(CultureInfo.InvariantCulture) ?? "latest"}";

    private static SchemaTest ReadTest(JsonElement json)
    {
        if (json.GetProperty("is_compatible").GetBoolean())
            return new SchemaTest(SchemaTestResult.Compatible);
        var message = string.Join("; ", RegistryClient.Optional<List<string>>(json, "messages") ?? []);
        return new SchemaTest(SchemaTestResult.Incompatible, RegistryCalls.Truncate(message));
    }

    /// <returns>The default value if the registry reports that the object does not exist.</returns>
    private async Task<T?> GetAsync<T>(
        string operation,
        string path,
        Func<JsonElement, T> read,
        CancellationToken cancellationToken
    ) =>
        await calls.GetAsync(operation, path, cancellationToken) is { } response
            ? await ParseAsync(operation, response, read)
            : default;

    private static Task<T> ParseAsync<T>(string operation, JsonElement response, Func<JsonElement, T> read) =>
        RegistryCalls.ReadAsync(operation, () => Task.FromResult(read(response)));
}

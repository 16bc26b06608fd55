using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using GitOpsKafka.Adapters.Http;
using GitOpsKafka.Contracts;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Adapters.Registries;

/// <summary>
/// Previews changes with the routes that Confluent Schema Registry, Karapace and Apicurio Registry have in common.
/// Karapace lacks the route that tests a schema against all versions. Thread-safe.
/// </summary>
internal sealed class RegistryQueries(RegistryCalls calls) : IRegistryQueries
{
    private const int InvalidSchema = 42201;

    public async Task<ImmutableArray<int>> ListVersionsAsync(
        string subject,
        bool includeDeleted,
        CancellationToken cancellationToken
    ) =>
        await GetAsync<ImmutableArray<int>?>(
            $"list versions of subject {subject}",
            $"{RegistryCalls.PathOf(subject)}/versions{(includeDeleted ? "?deleted=true" : "")}",
            json => json.EnumerateArray().Select(version => version.GetInt32()).Order().ToImmutableArray(),
            cancellationToken
        ) ?? [];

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
        return await ReadLevelAsync($"config/{PathSegment.Of(subject)}?defaultToGlobal=true")
            ?? await ReadLevelAsync("config");

        Task<SchemaCompatibility?> ReadLevelAsync(string path) =>
            GetAsync(
                $"read the compatibility level of subject {subject}",
                path,
                RegistryClient.LevelOf,
                cancellationToken
            );
    }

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
    )
    {
        var operation = $"list the schemas that reference subject {subject}";
        var ids = await GetAsync(
            operation,
            $"{PathOf(subject, version)}/referencedby",
            json => json.EnumerateArray().Select(id => id.GetInt32()).ToList(),
            cancellationToken
        );
        var referrers = ImmutableArray.CreateBuilder<string?>();
        foreach (var id in ids ?? [])
        {
            var subjects = await GetAsync(
                operation,
                $"schemas/ids/{id}/versions",
                json => json.EnumerateArray().Select(entry => entry.GetProperty("subject").GetString()).ToList(),
                cancellationToken
            );
            referrers.AddRange((subjects ?? []).DefaultIfEmpty());
        }

        return referrers.ToImmutable();
    }

    internal static string PathOf(string subject, int? version) =>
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
        RegistryClient.ReadAsync(operation, () => Task.FromResult(read(response)));
}

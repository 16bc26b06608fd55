using System.Collections.Immutable;
using System.Text.Json;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Adapters.Registries;

/// <summary>The HTTP client for one schema registry. Thread-safe.</summary>
/// <remarks>The client of Confluent.SchemaRegistry always follows redirects (decision 0037).</remarks>
internal sealed class RegistryClient(RegistryCalls calls) : ISchemaRegistry
{
    private readonly SchemaReferences _references = new(calls);

    public Task<RegistryView> DescribeAsync(
        IReadOnlyCollection<string> subjectsWithCompatibility,
        CancellationToken cancellationToken
    ) => ReadAsync("read subjects", async () =>
        {
            var global = await calls.RequestAsync(
                "read the global compatibility level",
                HttpMethod.Get,
                "config",
                null,
                cancellationToken
            );
            // Karapace includes deleted subjects in the list of latest schemas, so that list is filtered by this one.
            var activeSubjects = (await calls.ListAsync("list subjects", "subjects", cancellationToken))
                .Select(subject => subject.GetString())
                .ToHashSet(StringComparer.Ordinal);
            var latestSchemas = await calls.ListAsync("list schemas", "schemas?latestOnly=true", cancellationToken);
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
                ParseCompatibility(global)
            )
            {
                Levels = subjectLevels.ToImmutableDictionary(StringComparer.Ordinal),
            };
        });

    public Task<RegistryView> FindAsync(Schema schema, CancellationToken cancellationToken) =>
        ReadAsync($"look up subject {schema.SubjectName}", async () =>
        {
            var subject = schema.SubjectName;
            var exists = (await ListVersionsAsync(subject, "", cancellationToken)).Any();
            var match = exists ? await LookUpAsync(schema, cancellationToken) : null;
            var subjects = ImmutableSortedDictionary.Create<string, int>(StringComparer.Ordinal);
            // Include deleted versions, as the list of latest schemas does. Otherwise the two views would differ until
            // a newer version is registered.
            return new RegistryView(
                exists
                    ? subjects.Add(
                        subject,
                        (await ListVersionsAsync(subject, "?deleted=true", cancellationToken)).Max()
                    )
                    : subjects
            )
            {
                Levels = ImmutableDictionary<string, SchemaCompatibility?>.Empty.Add(
                    subject,
                    await GetCompatibilityAsync(subject, cancellationToken)
                ),
                Place = match is { } found
                    ? new SchemaRegistration(
                        found.GetProperty("version").GetInt32(),
                        found.GetProperty("id").GetInt32()
                    )
                    : SchemaRegistration.None,
            };
        });

    public async Task RegisterAsync(Schema schema, CancellationToken cancellationToken)
    {
        if (await _references.FindMissingAsync(schema, cancellationToken) is { } missing)
            throw TransientFailure($"{missing} is not registered yet");
        var operation = $"register the schema of subject {schema.SubjectName}";
        if (
            await calls.RequestAsync(
                operation,
                HttpMethod.Post,
                $"{RegistryCalls.PathOf(schema.SubjectName)}/versions",
                BodyOf(schema),
                cancellationToken
            )
            is null
        )
            throw TransientFailure(
                $"{operation}: the registry reported that the subject does not exist; "
                    + "check that the admin user has access to it"
            );
    }

    public Task SetCompatibilityAsync(
        string? subject,
        SchemaCompatibility? level,
        CancellationToken cancellationToken
    ) =>
        calls.RequestAsync(
            $"set the compatibility level{(subject is null ? "" : $" of subject {subject}")}",
            level is null ? HttpMethod.Delete : HttpMethod.Put,
            subject is null ? "config" : $"config/{Uri.EscapeDataString(subject)}",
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
        catch (KafkaAdminException failure) when (failure.Code == RegistryCalls.ReferenceExists)
        {
            if (await _references.HasLiveReferencesAsync(subject, cancellationToken))
                throw;
            return false;
        }
    }

    private async Task<IEnumerable<int>> ListVersionsAsync(
        string subject,
        string query,
        CancellationToken cancellationToken
    ) =>
        (
            await calls.ListAsync(
                $"list versions of subject {subject}",
                $"{RegistryCalls.PathOf(subject)}/versions{query}",
                cancellationToken
            )
        ).Select(version => version.GetInt32());

    /// <summary>
    /// Finds the version that matches the schema. A schema that the registry rejects matches no version. The registry
    /// reports the reason later, when the schema is registered.
    /// </summary>
    private async Task<JsonElement?> LookUpAsync(Schema schema, CancellationToken cancellationToken)
    {
        if (await _references.FindMissingAsync(schema, cancellationToken) is not null)
            return null;
        try
        {
            return await calls.RequestAsync(
                $"look up the schema in subject {schema.SubjectName}",
                HttpMethod.Post,
                RegistryCalls.PathOf(schema.SubjectName),
                BodyOf(schema),
                cancellationToken
            );
        }
        catch (KafkaAdminException rejection) when (rejection.IsRejection)
        {
            return null;
        }
    }

    /// <summary>Returns the subject's compatibility level, or null if it inherits the global level.</summary>
    private async Task<SchemaCompatibility?> GetCompatibilityAsync(
        string subject,
        CancellationToken cancellationToken
    ) =>
        ParseCompatibility(
            await calls.RequestAsync(
                $"read the compatibility level of subject {subject}",
                HttpMethod.Get,
                $"config/{Uri.EscapeDataString(subject)}",
                null,
                cancellationToken
            )
        );

    /// <summary>
    /// Runs a read, and reports a response with an unexpected format as a failure. Such a server is not a supported
    /// registry, so its contents are unknown.
    /// </summary>
    private static async Task<RegistryView> ReadAsync(string operation, Func<Task<RegistryView>> read)
    {
        try
        {
            return await read();
        }
        catch (Exception failure)
            when (failure is JsonException or KeyNotFoundException or InvalidOperationException or FormatException)
        {
            throw TransientFailure(
                $"{operation}: the response is not in the format of a schema registry: {failure.Message}",
                failure
            );
        }
    }

    private static SchemaCompatibility? ParseCompatibility(JsonElement? response) =>
        response?.GetProperty("compatibilityLevel").Deserialize<SchemaCompatibility>(ResourceJson.Options);

    private static object BodyOf(Schema schema) =>
        new
        {
            schema.Spec.Schema,
            SchemaType = schema.Spec.Type,
            References = schema.Spec.References is { Count: > 0 } references ? references : null,
        };

    private static KafkaAdminException TransientFailure(string message, Exception? cause = null) =>
        new(isRejection: false, message, cause) { Server = ISchemaRegistry.Server };
}

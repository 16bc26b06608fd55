using GitOpsKafka.Clients.Http;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Clients.Registries;

/// <summary>Creates clients for schema registries that GitOpsKafka does not run.</summary>
public static class ExternalRegistry
{
    private const int MaxConcurrentRequests = 4;

    /// <summary>
    /// Reads the latest version and the own compatibility level of subjects, sorted by name. It takes two requests for
    /// each subject, because Confluent Schema Registry lists at most 1,000 schemas by default.
    /// </summary>
    /// <returns>The schemas with their versions, but without metadata and <see cref="SchemaSpec.SchemaRegistryRef"/>.</returns>
    /// <exception cref="ServerApiException">A request failed.</exception>
    public static async Task<ImmutableArray<Schema>> ExportAsync(
        ExternalHttpClient http,
        TimeSpan timeout,
        Func<string, bool> includesSubject,
        CancellationToken cancellationToken
    )
    {
        var registry = Create(http.SendAsync, timeout);
        var subjects = (await registry.ListSubjectsAsync(cancellationToken)).Where(includesSubject);
        var schemas = ImmutableArray.CreateBuilder<Schema>();
        foreach (var batch in subjects.Order(StringComparer.Ordinal).Chunk(MaxConcurrentRequests))
        {
            var found = await Task.WhenAll(
                batch.Select(subject => registry.ReadLatestAsync(subject, cancellationToken))
            );
            schemas.AddRange(found.OfType<Schema>());
        }
        return schemas.ToImmutable();
    }

    /// <summary>Creates a client for a live ExternalSchemaRegistry.</summary>
    internal static ISchemaRegistry Create(ExternalServiceClients clients, ResourceKey registry, TimeSpan timeout) =>
        Create(clients.CreateSender(registry, IsWrite), timeout);

    private static RegistryClient Create(HttpSender send, TimeSpan timeout)
    {
        var client = ExternalRequests.CreateClient(send, timeout);
        var calls = new RegistryCalls(_ => Task.FromResult(client))
        {
            TimeoutReason = ServiceReasons.ServerUnreachable,
        };
        return new RegistryClient(calls) { HiddenSubjectReason = ExternalReasons.PermissionDenied };
    }

    /// <summary><c>POST /subjects/NAME</c> only looks up a schema, and <c>POST /compatibility</c> tests one.</summary>
    private static bool IsWrite(HttpRequestMessage request) =>
        request.Method != HttpMethod.Get
        && !(
            request.Method == HttpMethod.Post
            && request.RequestUri!.Segments is ["/", "subjects/", _] or ["/", "compatibility/", ..]
        );
}

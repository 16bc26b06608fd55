using System.Net;
using System.Net.Http.Headers;
using GitOpsKafka.Clients.Http;

namespace GitOpsKafka.Clients.Registries;

/// <summary>Sends HTTP requests to one schema registry and converts its errors. Thread-safe.</summary>
/// <param name="connect">
/// Creates the HTTP client. It is called again after a failure, because the address, certificate or password may have
/// changed.
/// </param>
internal sealed class RegistryCalls(Func<CancellationToken, Task<HttpClient>> connect)
{
    /// <summary>
    /// The error code for deleting a schema that other schemas reference. Those schemas must be deleted first.
    /// </summary>
    public const int ReferenceExists = 42206;

    private const int MaxMessageLength = 500;

    // A replaced client is not disposed of, because other calls may still use it. It closes its idle connections
    // itself.
    private volatile HttpClient? _client;

    /// <summary>The <see cref="ServerApiException.Reason"/> of a request that timed out.</summary>
    public string? TimeoutReason { get; init; }

    /// <summary>Whether the URL of the last request selects a context, with which the registry qualifies all subjects.</summary>
    public bool SelectsContext { get; private set; }

    public static string PathOf(string subject) => $"subjects/{PathSegment.Of(subject)}";

    public static string Truncate(string message) => Print.Truncate(message, MaxMessageLength);

    public static ServerApiException Failure(
        bool isRejection,
        string message,
        Exception? cause = null,
        string? reason = null
    ) => new(isRejection, message, cause) { Server = ISchemaRegistry.Server, Reason = reason };

    /// <inheritdoc cref="RequestAsync"/>
    public Task<JsonElement?> GetAsync(string operation, string path, CancellationToken cancellationToken) =>
        RequestAsync(operation, HttpMethod.Get, path, null, cancellationToken);

    /// <summary>Reads a list.</summary>
    /// <returns>
    /// The entries; empty if the registry reports that the subject, version or schema does not exist.
    /// </returns>
    /// <inheritdoc cref="RequestAsync"/>
    public Task<List<T>> ListAsync<T>(
        string operation,
        string path,
        Func<JsonElement, T> read,
        CancellationToken cancellationToken
    ) =>
        ReadAsync<List<T>>(operation, async () =>
            await GetAsync(operation, path, cancellationToken) is { } list
                ? [.. list.EnumerateArray().Select(read)]
                : []
        );

    /// <summary>
    /// Runs a read, and reports a response with an unexpected format as a failure. Such a server is not a supported
    /// registry, so its contents are unknown.
    /// </summary>
    public static async Task<T> ReadAsync<T>(string operation, Func<Task<T>> read)
    {
        try
        {
            return await read();
        }
        catch (Exception failure)
            when (failure is JsonException or KeyNotFoundException or InvalidOperationException or FormatException)
        {
            var message = $"{operation}: the response is not in the format of a schema registry: {failure.Message}";
            throw Failure(isRejection: false, message, failure);
        }
    }

    /// <summary>Sends one request.</summary>
    /// <param name="operation">Describes the request in error messages.</param>
    /// <param name="body">The body, which is serialized as JSON; null for none.</param>
    /// <returns>
    /// The response; null if the registry reports that the subject, version, schema or compatibility level does not
    /// exist.
    /// </returns>
    /// <exception cref="ServerApiException">
    /// The registry returned an error, which the message quotes, or was unreachable.
    /// </exception>
    public async Task<JsonElement?> RequestAsync(
        string operation,
        HttpMethod method,
        string path,
        object? body,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var client = _client ??= await connect(cancellationToken);
            SelectsContext = client.BaseAddress?.AbsolutePath.Contains("/contexts/", StringComparison.Ordinal) == true;
            using var request = new HttpRequestMessage(method, new Uri(path, UriKind.Relative))
            {
                Content = body is null ? null : ContentOf(body),
            };
            using var response = await client.SendAsync(request, cancellationToken);
            var content = await response.Content.ReadAsByteArrayAsync(cancellationToken);
            // An error response may be plain text, for example from a proxy.
            var json =
                response.IsSuccessStatusCode || content is [(byte)'{', ..] ? JsonElement.Parse(content) : default;
            return response.IsSuccessStatusCode ? json : HandleError(operation, response.StatusCode, json);
        }
        catch (Exception failure)
            when (failure is HttpRequestException or JsonException or IOException
                || (failure is OperationCanceledException && !cancellationToken.IsCancellationRequested)
            )
        {
            _client = null;
            var reason = failure is OperationCanceledException ? TimeoutReason : null;
            throw Failure(isRejection: false, $"{operation}: {failure.Message}", failure, reason);
        }
        catch (ServerApiException rejection) when (rejection is { IsRejection: true, Reason: null, Code: null })
        {
            // A proxy in front of an external registry has rejected the request.
            throw Failure(isRejection: true, $"{operation}: {rejection.Message}", rejection);
        }
    }

    /// <summary>
    /// Returns null for the registry's own not-found error codes, and throws for every other error. A 404 without such
    /// a code does not come from a registry, so it does not prove that anything is absent.
    /// </summary>
    private JsonElement? HandleError(string operation, HttpStatusCode status, JsonElement json)
    {
        var code =
            json.ValueKind == JsonValueKind.Object
            && json.TryGetProperty("error_code", out var errorCode)
            && errorCode.ValueKind == JsonValueKind.Number
                ? errorCode.GetInt32()
                : 0;
        if (code is >= 40401 and <= 40499)
            return null;
        var text =
            json.ValueKind == JsonValueKind.Object && json.TryGetProperty("message", out var message)
                ? $"{message}"
                : $"HTTP {(int)status}";
        var isRejection =
            code != ReferenceExists
            && status
                is HttpStatusCode.BadRequest
                    or HttpStatusCode.MethodNotAllowed
                    or HttpStatusCode.Conflict
                    or HttpStatusCode.RequestEntityTooLarge
                    or HttpStatusCode.UnprocessableEntity;
        if (!isRejection && code != ReferenceExists)
            _client = null;
        // Karapace quotes the whole schema when it cannot parse it, so the message is truncated.
        throw new ServerApiException(isRejection, $"{operation}: {Truncate(text)}")
        {
            Server = ISchemaRegistry.Server,
            Code = code,
        };
    }

    private static ByteArrayContent ContentOf(object body) =>
        new(JsonSerializer.SerializeToUtf8Bytes(body, ResourceJson.Options))
        {
            Headers = { ContentType = new MediaTypeHeaderValue("application/vnd.schemaregistry.v1+json") },
        };
}

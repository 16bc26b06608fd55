using System.Net.Http.Headers;

namespace GitOpsKafka.Benchmarks.Admission;

/// <summary>A write to the API server that can be sent to any namespace. Immutable.</summary>
/// <param name="Path">The part of the URL after the namespace, including the query.</param>
internal sealed record ApiRequest(HttpMethod Method, string Path, string ContentType, byte[] Body)
{
    /// <summary>Creates a resource as <c>kubectl apply</c> does.</summary>
    public static ApiRequest Create(KubeObject resource) =>
        new(
            HttpMethod.Post,
            $"{resource.Key.Type.Plural}?fieldManager=kubectl-client-side-apply",
            "application/json",
            WithoutNamespace(resource)
        );

    /// <summary>Creates or updates a resource with server-side apply, as a worker does.</summary>
    public static ApiRequest ApplyAsWorker(KubeObject resource) =>
        new(
            HttpMethod.Patch,
            $"{resource.Key.Type.Plural}/{resource.Key.Name}?fieldManager={MetadataKeys.FieldManager}&force=true",
            "application/apply-patch+yaml",
            WithoutNamespace(resource)
        );

    /// <summary>Changes a resource with a merge patch, as <c>kubectl edit</c> does.</summary>
    public static ApiRequest Edit(ResourceType type, string name, JsonObject patch) =>
        new(
            HttpMethod.Patch,
            $"{type.Plural}/{name}?fieldManager=kubectl-edit",
            "application/merge-patch+json",
            JsonSerializer.SerializeToUtf8Bytes(patch)
        );

    public ApiRequest AsDryRun() => this with { Path = $"{Path}&dryRun=All" };

    /// <summary>Sends the request and reads the whole response.</summary>
    /// <returns>The Warning headers of the response, one per line.</returns>
    /// <exception cref="InvalidOperationException">The API server rejected the request.</exception>
    public async Task<string> SendAsync(HttpClient http, string @namespace, CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(
            Method,
            $"apis/{ResourceKinds.ApiVersion}/namespaces/{@namespace}/{Path}"
        );
        request.Content = new ByteArrayContent(Body);
        request.Content.Headers.ContentType = new MediaTypeHeaderValue(ContentType);
        using var response = await http.SendAsync(request, cancellationToken);
        if (!response.IsSuccessStatusCode)
        {
            var status = await response.Content.ReadAsStringAsync(cancellationToken);
            throw new InvalidOperationException($"{Method} {request.RequestUri} failed: {status}");
        }

        return response.Headers.NonValidated.TryGetValues("Warning", out var warnings)
            ? string.Join('\n', warnings)
            : "";
    }

    private static byte[] WithoutNamespace(KubeObject resource)
    {
        var json = resource.ToNode();
        json["metadata"]!.AsObject().Remove("namespace");
        return JsonSerializer.SerializeToUtf8Bytes(json);
    }
}

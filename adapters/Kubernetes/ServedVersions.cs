using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Net;
using System.Text.Json;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Kubernetes;

/// <summary>
/// Determines the version in which this server serves a type from <see cref="ApiVersions"/>. It uses discovery once,
/// and again after the server returns 404 for the selected version. It never relies on the Kubernetes version, because
/// distributions differ in what they serve. Thread-safe. Source:
/// https://kubernetes.io/docs/concepts/overview/kubernetes-api/#discovery-api.
/// </summary>
internal sealed class ServedVersions(ApiClient client)
{
    private readonly ConcurrentDictionary<ResourceType, ResourceType> _discovered = new();

    /// <summary>Returns the type in the version that the server serves.</summary>
    /// <exception cref="KubernetesApiException">The discovery request failed.</exception>
    public ValueTask<ResourceType> ResolveAsync(ResourceType type, CancellationToken cancellationToken) =>
        !ApiVersions.HasOlderVersions(type) ? ValueTask.FromResult(type)
        : _discovered.TryGetValue(type, out var served) ? ValueTask.FromResult(served)
        : new ValueTask<ResourceType>(DiscoverAsync(type, cancellationToken));

    /// <summary>
    /// Awaits a response, and discards the discovered version if the request fails with 404. Such a failure concerns
    /// the type, because a missing object is not reported as an exception.
    /// </summary>
    public async Task<T> InvalidateOnNotFoundAsync<T>(ResourceType type, Task<T> response)
    {
        try
        {
            return await response;
        }
        catch (KubernetesApiException error) when (error.Status == HttpStatusCode.NotFound)
        {
            _discovered.TryRemove(type, out _);
            throw;
        }
    }

    private async Task<ResourceType> DiscoverAsync(ResourceType type, CancellationToken cancellationToken)
    {
        if (OptionalTypes.All.Contains(type))
            return await DiscoverOptionalAsync(type, cancellationToken);
        var request = new ApiRequest("get", HttpMethod.Get, type, $"apis/{type.Group}");
        var served = await client.SendAsync(
            request,
            response =>
                response.Status == HttpStatusCode.NotFound
                    ? type
                    : ApiVersions.Choose(type, ReadVersions(response.OrThrow())),
            cancellationToken
        );
        _discovered[type] = served;
        return served;
    }

    /// <summary>
    /// The Gateway API has some types only in an alpha version, so the versions of its group do not help.
    /// </summary>
    private async Task<ResourceType> DiscoverOptionalAsync(ResourceType type, CancellationToken cancellationToken)
    {
        foreach (var candidate in ApiVersions.VersionsOf(type))
        {
            var isServed = await client.SendAsync(
                new ApiRequest("get", HttpMethod.Get, type, $"apis/{candidate.ApiVersion}"),
                response =>
                    response.Status != HttpStatusCode.NotFound
                    && JsonElement
                        .Parse(response.OrThrow().Body)
                        .At("resources")
                        .Items()
                        .Any(resource => resource.Text("name") == type.Plural),
                cancellationToken
            );
            if (isServed)
                return _discovered[type] = candidate;
        }

        return type;
    }

    /// <summary>Reads the versions from an <c>APIGroup</c>.</summary>
    private static FrozenSet<string> ReadVersions(ApiResponse response) =>
        JsonElement
            .Parse(response.Body)
            .GetProperty("versions")
            .EnumerateArray()
            .Select(version => version.GetProperty("version").GetString()!)
            .ToFrozenSet(StringComparer.Ordinal);
}

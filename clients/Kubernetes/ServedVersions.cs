using System.Net;

namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>
/// Determines the version in which this server serves a type from <see cref="ApiVersions"/>. It uses discovery once,
/// and again after the server returns 404 for the selected version. Thread-safe. Source:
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

    /// <summary>
    /// The Gateway API has some types only in an alpha version, so the versions of its group do not help.
    /// </summary>
    private async Task<ResourceType> DiscoverAsync(ResourceType type, CancellationToken cancellationToken)
    {
        foreach (var candidate in ApiVersions.VersionsOf(type))
        {
            var isServed = await client.SendAsync(
                new ApiRequest("get", type, $"apis/{candidate.ApiVersion}"),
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
}

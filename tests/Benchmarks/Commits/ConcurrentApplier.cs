using System.Net.Http.Headers;
using System.Text.RegularExpressions;
using GitOpsKafka.Clients.Kubernetes;
using k8s;

namespace GitOpsKafka.Benchmarks.Commits;

/// <summary>
/// Applies GitOpsKafka resources with as many requests in flight as the worker has. kubectl sends one at a time.
/// </summary>
internal sealed partial class ConcurrentApplier(string kubeconfigPath) : IDisposable
{
    private readonly Kubernetes _client = new(KubernetesClientConfiguration.BuildConfigFromConfigFile(kubeconfigPath));

    public Task ApplyAsync(IEnumerable<string> manifests, bool isStatus, CancellationToken cancellationToken)
    {
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = ApiClient.MaxConcurrentRequests,
            CancellationToken = cancellationToken,
        };
        return Parallel.ForEachAsync(manifests, options, async (manifest, token) =>
        {
            var key = Key().Match(manifest).Groups;
            var path =
                $"apis/gitopskafka.io/v1alpha1/namespaces/{key["namespace"]}/{key["kind"].Value.ToLowerInvariant()}s/"
                + $"{key["name"]}{(isStatus ? "/status" : "")}?fieldManager=floor";
            using var request = new HttpRequestMessage(HttpMethod.Patch, new Uri(_client.BaseUri, path))
            {
                Content = new StringContent(manifest, new MediaTypeHeaderValue(ApiRequest.ApplyPatch)),
                Version = System.Net.HttpVersion.Version20,
            };
            if (_client.Credentials is { } credentials)
                await credentials.ProcessHttpRequestAsync(request, token);
            using var response = await _client.HttpClient.SendAsync(request, token);
            response.EnsureSuccessStatusCode();
        });
    }

    public void Dispose() => _client.Dispose();

    [GeneratedRegex(@"kind: (?<kind>\w+)\nmetadata: \{name: (?<name>[^,]+), namespace: (?<namespace>[^}]+)\}")]
    private static partial Regex Key();
}

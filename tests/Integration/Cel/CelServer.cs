using System.Net;
using System.Net.Http.Headers;
using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.ExternalServices;
using GitOpsKafka.Core.Kinds.Groups;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Integration.Admission;
using k8s;
using k8s.Autorest;
using k8s.Models;

namespace GitOpsKafka.Tests.Integration.Cel;

/// <summary>An API server with the generated CRDs and no webhook. Thread-safe.</summary>
internal sealed class CelServer : IAsyncDisposable
{
    private static readonly CancellationToken None = CancellationToken.None;

    private readonly ControlPlane _server;
    private readonly Kubernetes _client;
    private readonly ConcurrentDictionary<ResourceKey, string> _resourceVersions = new();

    private CelServer(ControlPlane server) => (_server, _client) = (server, server.CreateClient());

    /// <summary>The CRDs with only their structural schemas, as YAML.</summary>
    public static string CrdsWithoutRules =>
        string.Concat(CrdFiles.Kinds.Select(kind => $"---\n{WithoutRules(CrdWriter.Define(kind).ToNode())}\n"));

    public Kubectl Kubectl => _server.Kubectl;

    /// <summary>Starts the server and waits until it serves all kinds.</summary>
    /// <param name="manifests">The CRDs, and optionally the admission policies, as YAML.</param>
    public static async Task<CelServer> StartAsync(IEnumerable<string> manifests)
    {
        var skipReason = TestDependencies.Current.ControlPlaneSkipReason;
        Skip.If(skipReason is not null, skipReason);
        var server = await ControlPlane.StartAsync(None);
        try
        {
            (await server.Kubectl.ApplyAsync(string.Join("---\n", manifests), None)).EnsureSuccess();
            await server.Kubectl.WaitForCrdsAsync(None);
            await Eventually.TrueAsync(
                async () =>
                    (
                        await server.Kubectl.RunAsync(
                            None,
                            "get",
                            string.Join(",", ResourceKinds.All.Select(kind => kind.Type.Plural)),
                            "--all-namespaces"
                        )
                    ).ExitCode == 0,
                "the kinds to be served"
            );
            await server.Kubectl.GetAsync(None, "create", "namespace", "streaming");
            return new CelServer(server);
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    public Task CreateNamespaceAsync(string name) =>
        _client.CoreV1.CreateNamespaceAsync(new V1Namespace { Metadata = new V1ObjectMeta { Name = name } });

    /// <summary>Creates a resource, including its status.</summary>
    public async Task CreateAsync(Resource resource)
    {
        var (type, @namespace) = (ResourceKinds.Get(resource.Kind).Type, resource.Metadata.Namespace);
        await _client.CustomObjects.CreateNamespacedCustomObjectAsync(
            ToRequestBody(resource, null),
            type.Group,
            type.Version,
            @namespace,
            type.Plural
        );
        var status = new V1Patch(
            JsonSerializer.Serialize(
                new { Status = ResourceManifest.StatusOf(resource) ?? new { } },
                ResourceJson.Options
            ),
            V1Patch.PatchType.MergePatch
        );
        var live = (JsonElement)
            await _client.CustomObjects.PatchNamespacedCustomObjectStatusAsync(
                status,
                type.Group,
                type.Version,
                @namespace,
                type.Plural,
                resource.Metadata.Name
            );
        _resourceVersions[resource.Key] = live.GetProperty("metadata").GetProperty("resourceVersion").GetString()!;
    }

    /// <summary>
    /// Sends a dry run that creates a resource, or that updates or deletes a resource from <see cref="CreateAsync"/>.
    /// </summary>
    /// <returns>The causes of the rejection for each field, or null if the server accepts the request.</returns>
    public async Task<IReadOnlyList<StatusCause>?> DryRunAsync(RuleInput write)
    {
        var (old, resource, metadata) = (write.Old, write.New, write.Subject.Metadata);
        var type = ResourceKinds.Get(write.Subject.Kind).Type;
        try
        {
            _ =
                resource is null
                    ? await _client.CustomObjects.DeleteNamespacedCustomObjectAsync(
                        type.Group,
                        type.Version,
                        metadata.Namespace,
                        type.Plural,
                        metadata.Name,
                        dryRun: "All"
                    )
                : old is null
                    ? await _client.CustomObjects.CreateNamespacedCustomObjectAsync(
                        ToRequestBody(resource, null),
                        type.Group,
                        type.Version,
                        metadata.Namespace,
                        type.Plural,
                        "All"
                    )
                : await _client.CustomObjects.ReplaceNamespacedCustomObjectAsync(
                    ToRequestBody(resource, _resourceVersions[old.Key]),
                    type.Group,
                    type.Version,
                    metadata.Namespace,
                    type.Plural,
                    metadata.Name,
                    "All"
                );
            return null;
        }
        catch (HttpOperationException rejection)
            when (rejection.Response.StatusCode == HttpStatusCode.UnprocessableEntity)
        {
            return
            [
                .. JsonElement
                    .Parse(rejection.Response.Content)
                    .GetProperty("details")
                    .GetProperty("causes")
                    .EnumerateArray()
                    .Select(StatusCause.Read),
            ];
        }
    }

    /// <summary>Sends a merge patch, and throws if the server rejects it.</summary>
    public Task PatchAsync(Resource resource, string patch, string subresource = "") =>
        SendAsync(HttpMethod.Patch, resource, subresource, patch);

    public Task DeleteAsync(Resource resource) => SendAsync(HttpMethod.Delete, resource, "", null);

    public static object SpecOf(Resource resource) =>
        resource switch
        {
            KafkaTopic topic => topic.Spec,
            KafkaUser user => user.Spec,
            KafkaConnect connect => connect.Spec,
            KafkaConnector connector => connector.Spec,
            SchemaRegistry registry => registry.Spec,
            Schema schema => schema.Spec,
            RestProxy proxy => proxy.Spec,
            KafkaBackup backup => backup.Spec,
            KafkaRestore restore => restore.Spec,
            ExternalKafkaCluster external => external.Spec,
            ExternalSchemaRegistry external => external.Spec,
            ExternalKafkaConnect external => external.Spec,
            KafkaMirror mirror => mirror.Spec,
            KafkaGroup group => group.Spec,
            GitSource source => source.Spec,
            _ => ((KafkaCluster)resource).Spec,
        };

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        await _server.DisposeAsync();
    }

    private async Task SendAsync(HttpMethod method, Resource resource, string subresource, string? patch)
    {
        var (type, metadata) = (ResourceKinds.Get(resource.Kind).Type, resource.Metadata);
        using var request = new HttpRequestMessage(
            method,
            $"apis/{type.ApiVersion}/namespaces/{metadata.Namespace}/{type.Plural}/{metadata.Name}{subresource}"
        );
        if (patch is not null)
            request.Content = new StringContent(patch, new MediaTypeHeaderValue("application/merge-patch+json"));
        using var response = await _server.Http.SendAsync(request, None);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync(None));
    }

    private static JsonNode? WithoutRules(JsonNode? node)
    {
        (node as JsonObject)?.Remove("x-kubernetes-validations");
        foreach (var child in (node as JsonObject)?.Select(field => field.Value) ?? node as JsonArray ?? [])
            WithoutRules(child);
        return node;
    }

    private static JsonElement ToRequestBody(Resource resource, string? resourceVersion) =>
        JsonSerializer.SerializeToElement(
            new
            {
                resource.ApiVersion,
                resource.Kind,
                Metadata = new
                {
                    resource.Metadata.Name,
                    resource.Metadata.Namespace,
                    resource.Metadata.Labels,
                    resource.Metadata.Annotations,
                    ResourceVersion = resourceVersion,
                },
                Spec = SpecOf(resource),
            },
            ResourceJson.Options
        );
}

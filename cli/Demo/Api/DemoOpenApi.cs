using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;
using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Cli.Demo.Api;

/// <summary>
/// Builds the OpenAPI documents that <c>kubectl apply</c> and <c>kubectl explain</c> read. kubectl leaves validation to
/// the server if the PATCH operation of a kind has the parameter <c>fieldValidation</c>. Source:
/// pkg/resource/query_param_verifier_v3.go in k8s.io/cli-runtime. Pure.
/// </summary>
internal static class DemoOpenApi
{
    private const string Root = "/openapi/v3";
    private const string KindExtension = "x-kubernetes-group-version-kind";

    /// <summary>
    /// A version 2 document without schemas, as a protocol buffer. kubectl needs it for a file of the kind List.
    /// </summary>
    public static ReadOnlyMemory<byte> Version2 { get; } = "\n\u00032.0"u8.ToArray();

    /// <returns>Null if the path is not that of a version 3 document.</returns>
    public static JsonObject? Find(string path)
    {
        var groups = DemoDiscovery.Types.GroupBy(PrefixOf, StringComparer.Ordinal);
        if (path != Root)
            return groups.FirstOrDefault(group => path == $"{Root}/{group.Key}") is { } types ? Describe(types) : null;
        var paths = new JsonObject();
        foreach (var prefix in groups.Select(group => group.Key))
            paths[prefix] = new JsonObject { ["serverRelativeURL"] = $"{Root}/{prefix}" };
        return new JsonObject { ["paths"] = paths };
    }

    private static string PrefixOf(ResourceType type) => type.Group.Length == 0 ? "api/v1" : $"apis/{type.ApiVersion}";

    private static JsonObject Describe(IEnumerable<ResourceType> types)
    {
        var paths = new JsonObject();
        var schemas = new JsonObject();
        foreach (var type in types)
        {
            var scope = KindTraits.IsClusterScoped(type) ? "" : "namespaces/{namespace}/";
            paths[$"/{PrefixOf(type)}/{scope}{type.Plural}/{{name}}"] = new JsonObject { ["patch"] = Patch(type) };
            if (ResourceKinds.Find(type.Kind) is not { } kind)
                continue;
            var schema = CrdSchema.Root(KindSchema.Of(kind));
            schema[KindExtension] = new JsonArray(Identify(type));
            schemas[$"io.gitopskafka.{type.Version}.{type.Kind}"] = schema;
        }

        return new JsonObject
        {
            ["openapi"] = "3.0.0",
            ["info"] = new JsonObject { ["title"] = "GitOpsKafka demo", ["version"] = "v1" },
            ["paths"] = paths,
            ["components"] = new JsonObject { ["schemas"] = schemas },
        };
    }

    private static JsonObject Patch(ResourceType type) =>
        new()
        {
            [KindExtension] = Identify(type),
            ["parameters"] = new JsonArray(new JsonObject { ["name"] = "fieldValidation", ["in"] = "query" }),
            ["requestBody"] = new JsonObject
            {
                ["content"] = new JsonObject { ["application/merge-patch+json"] = new JsonObject() },
            },
        };

    private static JsonObject Identify(ResourceType type) =>
        new()
        {
            ["group"] = type.Group,
            ["version"] = type.Version,
            ["kind"] = type.Kind,
        };
}

using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Cli.Demo.Api;

/// <summary>
/// Builds the discovery documents of the demo's API server. Source:
/// https://kubernetes.io/docs/concepts/overview/kubernetes-api/#discovery-api.
/// </summary>
internal static class DemoDiscovery
{
    public static ImmutableArray<ResourceType> Types { get; } =
    [
        .. ResourceKinds
            .All.Select(kind => kind.Type)
            .Union(ClusterRenderer.ObservedTypes)
            .Union(ResourceKinds.WatchedTypes)
            .Union(OptionalTypes.All)
            .Union([ResourceType.Events, ResourceType.Secrets, ResourceType.Namespaces])
            .Union([ResourceType.Nodes, ResourceType.StorageClasses, ResourceType.KafkaOperations]),
    ];

    /// <returns>Null if the path is not a discovery path.</returns>
    public static JsonNode? Find(string path) =>
        path.Trim('/') switch
        {
            "version" => new JsonObject
            {
                ["major"] = "1",
                ["minor"] = "36",
                ["gitVersion"] = "v1.36.0-demo",
            },
            "api" => new JsonObject { ["kind"] = "APIVersions", ["versions"] = new JsonArray("v1") },
            "apis" => new JsonObject
            {
                ["kind"] = "APIGroupList",
                ["apiVersion"] = "v1",
                ["groups"] = new JsonArray([
                    .. Types.Select(type => type.Group).Distinct().Where(group => group.Length > 0).Select(Group),
                ]),
            },
            "api/v1" => Resources("v1"),
            var other
                when other.StartsWith("apis/", StringComparison.Ordinal)
                    && Types.Any(type => type.ApiVersion == other[5..]) => Resources(other[5..]),
            _ => null,
        };

    private static JsonNode Group(string group)
    {
        var version = Types.First(type => type.Group == group);
        JsonObject Preferred() => new() { ["groupVersion"] = version.ApiVersion, ["version"] = version.Version };
        return new JsonObject
        {
            ["name"] = group,
            ["versions"] = new JsonArray(Preferred()),
            ["preferredVersion"] = Preferred(),
        };
    }

    private static JsonObject Resources(string apiVersion) =>
        new()
        {
            ["kind"] = "APIResourceList",
            ["apiVersion"] = "v1",
            ["groupVersion"] = apiVersion,
            ["resources"] = new JsonArray([.. Types.Where(type => type.ApiVersion == apiVersion).Select(Resource)]),
        };

    private static JsonNode Resource(ResourceType type) =>
        new JsonObject
        {
            ["name"] = type.Plural,
            ["singularName"] = type.Kind.ToLowerInvariant(),
            ["namespaced"] = !KindTraits.IsClusterScoped(type),
            ["kind"] = type.Kind,
            ["shortNames"] = new JsonArray([.. ShortNames(type).Select(name => (JsonNode)name)]),
            ["verbs"] = new JsonArray("get", "list", "watch", "create", "update", "patch", "delete"),
            ["categories"] = new JsonArray([.. Categories(type).Select(name => (JsonNode)name)]),
        };

    private static ImmutableArray<string> Categories(ResourceType type) =>
        type switch
        {
            { Group: ResourceKinds.Group } => ["gitopskafka"],
            { Plural: "pods" or "services" or "statefulsets" } => ["all"],
            _ => [],
        };

    private static ImmutableArray<string> ShortNames(ResourceType type) =>
        type.Plural switch
        {
            "statefulsets" => ["sts"],
            "services" => ["svc"],
            "configmaps" => ["cm"],
            "pods" => ["po"],
            "persistentvolumeclaims" => ["pvc"],
            "namespaces" => ["ns"],
            "kafkaoperations" => OperationKind.Instance.ShortNames,
            "events" => ["ev"],
            _ => ResourceKinds.Find(type.Kind)?.ShortNames ?? [],
        };
}

using System.Collections.Immutable;
using System.Text.Json;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Kinds.Registries;
using GitOpsKafka.Platform.Kinds.RestProxies;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Kinds.Sources;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Platform.Resources;

/// <summary>The kinds in the API group <c>gitopskafka.io</c>. Thread-safe.</summary>
public static class ResourceKinds
{
    public const string Group = "gitopskafka.io";

    public const string Version = "v1alpha1";

    public const string ApiVersion = $"{Group}/{Version}";

    /// <summary>
    /// All kinds in apply order, in which a kind precedes the kinds that reference it. Deletions use the reverse order.
    /// </summary>
    public static ImmutableArray<ResourceKind> All { get; } =
    [
        new(new ResourceType(Group, Version, "gitsources", GitSource.KindName), typeof(GitSource), "gitsource", ["gkg"])
        {
            Columns =
            [
                new("URL", "string", ".spec.url"),
                new("Branch", "string", ".spec.branch"),
                new("Commit", "string", ".status.commit"),
                .. PrinterColumn.Common,
            ],
        },
        new(
            new ResourceType(Group, Version, "kafkaclusters", KafkaCluster.KindName),
            typeof(KafkaCluster),
            "kafkacluster",
            ["gkc"]
        )
        {
            Scale = new ScalePaths(".spec.brokers.replicas", ".status.replicas", ".status.selector"),
            Columns =
            [
                new("Version", "string", ".spec.version"),
                new("Brokers", "integer", ".spec.brokers.replicas"),
                new("Ready brokers", "integer", ".status.readyBrokers"),
                .. PrinterColumn.Common,
            ],
        },
        new(
            new ResourceType(Group, Version, "kafkatopics", KafkaTopic.KindName),
            typeof(KafkaTopic),
            "kafkatopic",
            ["gkt"]
        )
        {
            Columns =
            [
                new("Cluster", "string", ".spec.clusterRef.name"),
                new("Partitions", "integer", ".spec.partitions"),
                new("Replication", "integer", ".spec.replicationFactor"),
                .. PrinterColumn.Common,
            ],
        },
        new(new ResourceType(Group, Version, "kafkausers", KafkaUser.KindName), typeof(KafkaUser), "kafkauser", ["gku"])
        {
            Columns =
            [
                new("Cluster", "string", ".spec.clusterRef.name"),
                new("Authentication", "string", ".spec.authentication.type"),
                .. PrinterColumn.Common,
            ],
        },
        new(
            new ResourceType(Group, Version, "schemaregistries", SchemaRegistry.KindName),
            typeof(SchemaRegistry),
            "schemaregistry",
            ["gksr"]
        )
        {
            Scale = ScalePaths.ForStatelessPods,
            Columns =
            [
                new("Cluster", "string", ".spec.clusterRef.name"),
                .. PrinterColumn.ForStatelessPods,
                new("Compatibility", "string", ".spec.compatibility"),
                .. PrinterColumn.Common,
            ],
        },
        new(new ResourceType(Group, Version, "schemas", Schema.KindName), typeof(Schema), "schema", ["gks"])
        {
            Columns =
            [
                new("Registry", "string", ".spec.schemaRegistryRef.name"),
                new("Type", "string", ".spec.type"),
                new("Version", "integer", ".status.version"),
                new("Id", "integer", ".status.id"),
                .. PrinterColumn.Common,
            ],
        },
        new(
            new ResourceType(Group, Version, "kafkaconnects", KafkaConnect.KindName),
            typeof(KafkaConnect),
            "kafkaconnect",
            ["gkco"]
        )
        {
            Scale = ScalePaths.ForStatelessPods,
            Columns =
            [
                new("Cluster", "string", ".spec.clusterRef.name"),
                .. PrinterColumn.ForStatelessPods,
                .. PrinterColumn.Common,
            ],
        },
        new(
            new ResourceType(Group, Version, "kafkaconnectors", KafkaConnector.KindName),
            typeof(KafkaConnector),
            "kafkaconnector",
            ["gkcr"]
        )
        {
            Columns =
            [
                new("Connect", "string", ".spec.connectRef.name"),
                new("Class", "string", ".spec.class"),
                new("Tasks", "integer", ".spec.tasksMax"),
                new("State", "string", ".status.state"),
                .. PrinterColumn.Common,
            ],
        },
        new(
            new ResourceType(Group, Version, "restproxies", RestProxy.KindName),
            typeof(RestProxy),
            "restproxy",
            ["gkrp"]
        )
        {
            Scale = ScalePaths.ForStatelessPods,
            Columns =
            [
                new("Cluster", "string", ".spec.clusterRef.name"),
                .. PrinterColumn.ForStatelessPods,
                .. PrinterColumn.Common,
            ],
        },
    ];

    /// <summary>The resource type of GitSource.</summary>
    public static ResourceType Sources { get; } = Get(GitSource.KindName).Type;

    /// <summary>The resource type of KafkaCluster.</summary>
    public static ResourceType Clusters { get; } = Get(KafkaCluster.KindName).Type;

    /// <summary>The resource type of KafkaTopic.</summary>
    public static ResourceType Topics { get; } = Get(KafkaTopic.KindName).Type;

    /// <summary>The resource type of KafkaUser.</summary>
    public static ResourceType Users { get; } = Get(KafkaUser.KindName).Type;

    /// <summary>The resource type of SchemaRegistry.</summary>
    public static ResourceType Registries { get; } = Get(SchemaRegistry.KindName).Type;

    /// <summary>The resource type of Schema.</summary>
    public static ResourceType Schemas { get; } = Get(Schema.KindName).Type;

    /// <summary>The resource type of KafkaConnect.</summary>
    public static ResourceType Connects { get; } = Get(KafkaConnect.KindName).Type;

    /// <summary>The resource type of KafkaConnector.</summary>
    public static ResourceType Connectors { get; } = Get(KafkaConnector.KindName).Type;

    /// <summary>The resource type of RestProxy.</summary>
    public static ResourceType Proxies { get; } = Get(RestProxy.KindName).Type;

    public static ResourceKind? Find(string kind) => All.FirstOrDefault(candidate => candidate.Type.Kind == kind);

    /// <summary>Returns the kind with the given name.</summary>
    /// <exception cref="ArgumentException">The kind is unknown.</exception>
    public static ResourceKind Get(string kind) =>
        Find(kind) ?? throw new ArgumentException($"unknown kind \"{kind}\"", nameof(kind));

    /// <summary>Converts a resource key to the key of its Kubernetes object.</summary>
    /// <exception cref="ArgumentException">The kind is unknown.</exception>
    public static ObjectKey ObjectOf(ResourceKey key) => new(Get(key.Kind).Type, key.Namespace, key.Name);

    /// <summary>Converts the key of a Kubernetes object to a resource key.</summary>
    public static ResourceKey ResourceOf(ObjectKey key) => ResourceKey.Of(key.Type.Kind, key.Namespace, key.Name);

    /// <summary>
    /// Returns the parent of a live resource: the SchemaRegistry of a Schema, the KafkaConnect of a KafkaConnector, and
    /// otherwise its KafkaCluster. Returns null if the resource references no parent.
    /// </summary>
    public static ResourceKey? ParentOf(KubeObject live) =>
        live.Key.Type.Kind switch
        {
            Schema.KindName => ReferencedKey(live, "schemaRegistryRef", SchemaRegistry.KindName),
            KafkaConnector.KindName => ReferencedKey(live, "connectRef", KafkaConnect.KindName),
            _ => ReferencedKey(live, "clusterRef", KafkaCluster.KindName),
        };

    /// <summary>Returns the position of a kind in apply order. Unknown kinds come last.</summary>
    public static int Rank(string kind)
    {
        // A loop avoids allocating a closure. This method runs for every resource in every reconciliation.
        for (var rank = 0; rank < All.Length; rank++)
        {
            if (All[rank].Type.Kind == kind)
                return rank;
        }

        return All.Length;
    }

    private static ResourceKey? ReferencedKey(KubeObject live, string field, string kind) =>
        live.At("spec", field, "name") is { ValueKind: JsonValueKind.String } name
            ? ResourceKey.TryOf(kind, live.Key.Namespace, name.GetString()!)
            : null;
}

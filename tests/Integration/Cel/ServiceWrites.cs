using CsCheck;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Tests.Integration.Cel;

/// <summary>
/// Generates writes for all kinds except clusters, topics and users: a create, or an update of a resource in
/// <see cref="LiveResources"/>. Each write satisfies the schema, but may violate its CEL constraints.
/// </summary>
internal static class ServiceWrites
{
    private static readonly string[] ReferenceNames = ["orders", "billing"];

    /// <summary>Each kind in every variant that its constraints distinguish.</summary>
    private static readonly Resource[] Variants =
    [
        .. from cluster in ReferenceNames
        from scheme in new[] { "https", "http" }
        from checksum in new[] { null, new string('a', 128) }
        from heap in new[] { "512M", "512m", "512" }
        select Connect(cluster, scheme, checksum, heap),
        .. from connect in ReferenceNames
        from name in new[] { null, "letters", "parcels" }
        from tasks in new[] { 1, 0, 4 }
        select Connector(connect, name, tasks),
        .. from cluster in ReferenceNames
        select new SchemaRegistry
        {
            Kind = SchemaRegistry.KindName,
            Metadata = MetadataFor("registry"),
            Spec = new SchemaRegistrySpec { ClusterRef = new ObjectRef { Name = cluster } },
        },
        .. from registry in ReferenceNames
        from subject in new[] { null, "prices", "stock" }
        select Subject(registry, subject),
        .. from file in new[] { null, "prices.avsc" }
        select WithoutInlineSchema(Subject(ReferenceNames[0], null), file),
        .. from cluster in ReferenceNames
        select new RestProxy
        {
            Kind = RestProxy.KindName,
            Metadata = MetadataFor("proxy"),
            Spec = new RestProxySpec { ClusterRef = new ObjectRef { Name = cluster } },
        },
        .. from branch in ReferenceNames
        select new GitSource
        {
            Kind = GitSource.KindName,
            Metadata = MetadataFor("platform"),
            Spec = new GitSourceSpec { Url = "https://git.example.com/platform.git", Branch = branch },
        },
    ];

    /// <summary>The first variant of each kind. Generated creates use a different name.</summary>
    public static ImmutableArray<Resource> LiveResources { get; } = [.. Variants.DistinctBy(resource => resource.Kind)];

    public static Gen<ResourceWrite> Any { get; } =
        Gen.Select(Gen.Int[0, Variants.Length - 1], Gen.Bool)
            .Select(parts => CreateWrite(Variants[parts.Item1], isUpdate: parts.Item2));

    private static ResourceWrite CreateWrite(Resource desired, bool isUpdate) =>
        isUpdate
            ? new ResourceWrite(LiveResources.Single(live => live.Kind == desired.Kind), desired)
            : new ResourceWrite(null, desired with { Metadata = MetadataFor("another") });

    private static KafkaConnect Connect(string cluster, string scheme, string? checksum, string heap) =>
        new()
        {
            Kind = KafkaConnect.KindName,
            Metadata = MetadataFor("workers"),
            Spec = new KafkaConnectSpec
            {
                ClusterRef = new ObjectRef { Name = cluster },
                Jvm = new JvmOptions { Heap = Quantity.Parse(heap) },
                Plugins =
                [
                    new FetchedPlugin
                    {
                        Name = "files",
                        Artifacts =
                        [
                            new PluginArtifact { Url = $"{scheme}://repo.example.com/files.jar", Sha512 = checksum },
                        ],
                    },
                ],
            },
        };

    private static KafkaConnector Connector(string connect, string? name, int tasks) =>
        new()
        {
            Kind = KafkaConnector.KindName,
            Metadata = MetadataFor("letters"),
            Spec = new KafkaConnectorSpec
            {
                ConnectRef = new ConnectRef { Name = connect },
                ConnectorName = name,
                Class = "FileStreamSource",
                TasksMax = tasks,
            },
        };

    private static Schema Subject(string registry, string? subject) =>
        new()
        {
            Kind = Schema.KindName,
            Metadata = MetadataFor("prices"),
            Spec = new SchemaSpec
            {
                SchemaRegistryRef = new RegistryRef { Name = registry },
                Subject = subject,
                Schema = "\"string\"",
            },
        };

    private static Schema WithoutInlineSchema(Schema schema, string? file) =>
        schema with
        {
            Spec = schema.Spec with { Schema = "", SchemaFile = file },
        };

    private static ResourceMetadata MetadataFor(string name) => new() { Name = name, Namespace = "streaming" };
}

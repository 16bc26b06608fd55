using System.Buffers;
using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.TestCluster;
using Json.Schema;

namespace GitOpsKafka.Tests.Unit.Install;

/// <summary>
/// Evaluates the JSON Schema for editors with an independent validator. <c>CrdFileTests</c> checks that the committed
/// file is current.
/// </summary>
public sealed class EditorSchemaTests
{
    private static readonly string SchemaText = EditorSchema.Write();
    private static readonly JsonSchema Schema = JsonSchema.FromText(SchemaText);
    private static readonly string[] SampleFolders = ["manifests/samples", "docs/examples"];

    public static TheoryData<string> Samples =>
        [
            .. SampleFolders
                .SelectMany(folder => Directory.GetFiles(Path.Combine(Checkout.Root, folder), "*.yaml"))
                .Select(file => Path.GetRelativePath(Checkout.Root, file)),
        ];

    [Fact]
    public void Schema_is_a_valid_draft_7_schema() =>
        Assert.True(MetaSchemas.Draft7.Evaluate(JsonElement.Parse(SchemaText)).IsValid);

    [Theory]
    [MemberData(nameof(Samples))]
    public void Sample_is_accepted(string path) => Assert.True(IsAccepted(ReadFile(path)));

    [Theory]
    [InlineData("KafkaTopic", "partitions:", "partition:")]
    [InlineData("KafkaTopic", "partitions: 12", "partitions: \"12\"")]
    [InlineData("KafkaTopic", "partitions: 12", "partitions: 0")]
    [InlineData("KafkaTopic", "clusterRef: {name: orders}, ", "")]
    [InlineData("KafkaTopic", "{name: orders}", "orders")]
    [InlineData("KafkaTopic", "cleanup.policy: compact", "cleanup.policy: [compact, delete]")]
    [InlineData("KafkaTopic", "kind: KafkaTopic", "kind: KafkaTopics")]
    [InlineData("KafkaTopic", "kind: KafkaTopic", "")]
    [InlineData("KafkaTopic", "v1alpha1", "v1")]
    [InlineData("KafkaTopic", "name: orders.v1", "name: Orders_V1")]
    [InlineData("KafkaTopic", "name: orders.v1, ", "")]
    [InlineData("KafkaTopic", "spec:", "specs:")]
    [InlineData("KafkaCluster", "version: 4.3.1", "version: 4.3")]
    [InlineData("KafkaCluster", "100Gi", "100GB")]
    [InlineData("KafkaCluster", "profile: production", "profile: prod")]
    [InlineData("KafkaCluster", "[{id: 0, size: 100Gi}]", "{id: 0, size: 100Gi}")]
    public void Mistake_is_rejected_by_the_schema_and_by_the_parser(string kind, string correct, string mistake)
    {
        var valid = ManifestOf(kind);
        var invalid = valid.Replace(correct, mistake, StringComparison.Ordinal);

        Assert.True(IsAccepted(valid));
        Assert.Empty(Parse("valid.yaml", valid).Errors);
        Assert.False(IsAccepted(invalid));
        Assert.NotEmpty(Parse("invalid.yaml", invalid).Errors);
    }

    [Theory]
    [InlineData(", namespace: streaming", "")]
    [InlineData("namespace: streaming", "namespace: streaming, uid: 7d1f, creationTimestamp: null")]
    [InlineData("spec:", "status: {observedGeneration: 1}\nspec:")]
    public void Missing_namespace_and_server_fields_are_accepted(string original, string replacement) =>
        Assert.True(IsAccepted(ManifestOf("KafkaTopic").Replace(original, replacement, StringComparison.Ordinal)));

    [Theory]
    [InlineData("{apiVersion: v1, kind: Namespace, metadata: {name: streaming}}")]
    [InlineData("{apiVersion: kafka.strimzi.io/v1beta2, kind: KafkaTopic, spec: {replicas: 3}}")]
    [InlineData("resources: [topics.yaml]")]
    [InlineData("- {op: remove, path: /spec/config}")]
    public void Document_of_another_tool_is_accepted(string yaml) => Assert.True(IsAccepted(yaml));

    /// <summary>Users commit the schema next to their manifests, where an error would reject the commit.</summary>
    [Fact]
    public void Schema_file_in_a_repository_is_skipped()
    {
        var file = Parse("gitopskafka.schema.json", SchemaText);

        Assert.Empty(file.Errors);
        Assert.Empty(file.Resources);
    }

    private static string ManifestOf(string kind) =>
        kind == "KafkaTopic"
            ? """
                apiVersion: gitopskafka.io/v1alpha1
                kind: KafkaTopic
                metadata: {name: orders.v1, namespace: streaming}
                spec: {clusterRef: {name: orders}, partitions: 12, replicationFactor: 3, config: {cleanup.policy: compact}}
                """
            : """
                apiVersion: gitopskafka.io/v1alpha1
                kind: KafkaCluster
                metadata: {name: orders, namespace: streaming}
                spec:
                  version: 4.3.1
                  internalTls: false
                  authorization: {type: none}
                  listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
                  profile: production
                  controllers: {replicas: 3, storage: {volumes: [{id: 0, size: 10Gi}]}}
                  brokers: {replicas: 3, storage: {volumes: [{id: 0, size: 100Gi}]}}
                """;

    private static string ReadFile(string path) => File.ReadAllText(Path.Combine(Checkout.Root, path));

    private static ManifestFile Parse(string name, string text) =>
        ManifestParser.Parse(name, Encoding.UTF8.GetBytes(text), ManifestLimits.Default);

    private static bool IsAccepted(string yaml)
    {
        var tree = YamlTree.Read("manifest.yaml", Encoding.UTF8.GetBytes(yaml));
        Assert.Empty(tree.Errors);
        Assert.NotEmpty(tree.Documents);
        return tree.Documents.All(document => Schema.Evaluate(ToJson(document)).IsValid);
    }

    private static JsonElement ToJson(ManifestNode document)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer))
            document.WriteTo(writer);
        return JsonElement.Parse(buffer.WrittenSpan);
    }
}

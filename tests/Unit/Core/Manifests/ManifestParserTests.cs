using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Unit.Core.Manifests;

public sealed class ManifestParserTests
{
    private const string Topic = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: orders.v1, namespace: streaming}
        spec:
          clusterRef: {name: orders}
          partitions: 12
          replicationFactor: 3

        """;

    [Fact]
    public void File_with_several_documents_yields_resources_with_their_line_numbers()
    {
        var file = Read($"# topics\n---\n{Topic}---\n# nothing here\n---\n{Topic.Replace("orders.v1", "returns.v1")}");

        Assert.Empty(file.Errors);
        Assert.Equal(
            ["KafkaTopic/streaming/orders.v1 at topics.yaml:3", "KafkaTopic/streaming/returns.v1 at topics.yaml:13"],
            file.Resources.Select(topic => $"{topic.Key} at {topic.Location}")
        );
        Assert.Equal(12, ((KafkaTopic)file.Resources[0].Value).Spec.Partitions);
    }

    [Fact]
    public void Manifest_preserves_key_order()
    {
        var file = Read(
            "kind: KafkaTopic\nmetadata: {name: orders.v1, namespace: streaming}\napiVersion: "
                + "gitopskafka.io/v1alpha1\nspec: {replicationFactor: 3, partitions: 12, clusterRef: {name: "
                + "orders}, config: {min.cleanable.dirty.ratio: 0.5}}\n"
        );

        Assert.Equal(
            """{"kind":"KafkaTopic","metadata":{"name":"orders.v1","namespace":"streaming"},"apiVersion":"gitopskafka.io/v1alpha1","spec":{"replicationFactor":3,"partitions":12,"clusterRef":{"name":"orders"},"config":{"min.cleanable.dirty.ratio":0.5}}}""",
            file.Resources.Single().Manifest.Json.GetRawText()
        );
    }

    [Fact]
    public void Namespace_is_required_unless_a_default_is_configured()
    {
        var content = Topic.Replace(", namespace: streaming", "");

        Assert.Equal(
            ["topics.yaml:3:1: metadata.namespace: Required value: set it to a string [SCHEMA-03]"],
            Errors(content)
        );
        var file = Read(content, new ManifestLimits { DefaultNamespace = "streaming" });
        Assert.Equal("KafkaTopic/streaming/orders.v1", file.Resources.Single().Key.ToString());
        Assert.Equal("streaming", file.Resources.Single().Manifest.Key.Namespace);
    }

    [Fact]
    public void Anchors_are_expanded()
    {
        var file = Read(
            Topic
                + "---\n"
                + Topic
                    .Replace("partitions: 12", "partitions: &n 3")
                    .Replace("replicationFactor: 3", "replicationFactor: *n")
                    .Replace("v1,", "v2,")
        );

        Assert.Empty(file.Errors);
        Assert.Equal(3, ((KafkaTopic)file.Resources[1].Value).Spec.ReplicationFactor);
    }

    [Fact]
    public void Position_of_a_field_is_its_key_or_the_nearest_ancestor()
    {
        var document = Read(Topic).Documents.Single();

        Assert.Equal(new TextPosition(6, 3), document.PositionOf(FieldPath.Spec.Field("partitions")));
        Assert.Equal(new TextPosition(5, 16), document.PositionOf(FieldPath.Spec.Field("clusterRef").Field("name")));
        Assert.Equal(new TextPosition(4, 1), document.PositionOf(FieldPath.Spec.Field("config").Key("retention.ms")));
    }

    [Fact]
    public void Invalid_documents_keep_their_line_and_name()
    {
        var file = Read(
            Topic
                + "---\n# nothing here\n---\nmetadata: {name: a: b\n---\nkind: KafkaTopc\nmetadata: {name: "
                + "returns}\n---\njust text\n"
        );

        Assert.Equal(
            [(1, "KafkaTopic/streaming/orders.v1"), (10, ""), (13, "KafkaTopc/returns")],
            file.Documents.Select(document => (document.Line, document.Name))
        );
    }

    [Fact]
    public void All_errors_of_a_file_are_reported_with_their_lines() =>
        Assert.Equal(
            [
                """topics.yaml:2:1: kind: Unsupported value: "KafkaTopc": must be one of GitSource, KafkaCluster, ExternalKafkaCluster, KafkaTopic, KafkaUser, KafkaGroup, SchemaRegistry, ExternalSchemaRegistry, Schema, KafkaConnect, ExternalKafkaConnect, KafkaConnector, RestProxy, KafkaBackup, KafkaRestore, KafkaMirror; did you mean "KafkaTopic"? [SCHEMA-04]""",
                """topics.yaml:14:3: spec.partitions: Invalid value: "twelve": must be an integer from 1 to 10000 [SCHEMA-02]""",
                """topics.yaml:16:3: spec.replicas: Forbidden: unknown field "replicas"; known fields are clusterRef, topicName, partitions, replicationFactor, config, deletionProtection, deletionPolicy, exceptions [SCHEMA-01]""",
                "topics.yaml:21:10: invalid YAML: while scanning a plain scalar value, found invalid mapping [YAML-01]",
                "topics.yaml:26:3: YAML does not allow tabs for indentation; use spaces [YAML-02]",
            ],
            Errors(
                Topic.Replace("KafkaTopic", "KafkaTopc")
                    + "---\n"
                    + Topic.Replace("12", "twelve")
                    + "  replicas: 3\n"
                    + "---\n"
                    + "apiVersion: gitopskafka.io/v1alpha1\nkind: KafkaTopic\nmetadata:\n  name: a: b\n"
                    + "---\n"
                    + "apiVersion: gitopskafka.io/v1alpha1\nkind: KafkaTopic\nspec:\n  \tpartitions: 3\n"
                    + "---\n"
                    + Topic
            )
        );

    [Theory]
    [InlineData(
        "apiVersion: v1\nkind: KafkaTopic\nmetadata: {name: a, namespace: b}\nspec: {clusterRef: {name: "
            + "orders}, partitions: 1, replicationFactor: 1}",
        """topics.yaml:1:1: apiVersion: Unsupported value: "v1": must be gitopskafka.io/v1alpha1 [SCHEMA-04]"""
    )]
    [InlineData(
        "apiVersion: gitopskafka.io/v1alpha1\nmetadata: {name: a, namespace: b}",
        "topics.yaml:1:1: kind: Required value: set it to one of GitSource, KafkaCluster, ExternalKafkaCluster, KafkaTopic, "
            + "KafkaUser, KafkaGroup, SchemaRegistry, ExternalSchemaRegistry, Schema, KafkaConnect, "
            + "ExternalKafkaConnect, "
            + "KafkaConnector, RestProxy, KafkaBackup, KafkaRestore, KafkaMirror [SCHEMA-03]"
    )]
    [InlineData(
        "apiVersion: gitopskafka.io/v1alpha1\nkind: KafkaTopic\nmetadata: {name: a, namespace: b}",
        "topics.yaml:1:1: spec: Required value: set it to an object [SCHEMA-03]"
    )]
    [InlineData(
        "apiVersion:gitopskafka.io/v1alpha1",
        "topics.yaml:1:1: a manifest must be an object with apiVersion, kind, metadata and spec [SCHEMA-02]"
    )]
    public void Document_that_is_not_a_valid_resource_is_rejected(string content, string expected) =>
        Assert.Equal([expected], Errors(content));

    [Theory]
    [InlineData(
        "metadata: {name: orders.v1, namespace: streaming}",
        "metadata: {name: a/b, namespace: streaming}",
        """topics.yaml:3:12: metadata.name: Invalid value: "a/b": must consist of lower-case letters, digits, '-' and '.', and begin and end with a letter or digit; to use this name in Kafka, set it in spec.topicName [SCHEMA-06]"""
    )]
    [InlineData(
        "namespace: streaming}",
        "namespace: streaming, labels: {team: 7}}",
        """topics.yaml:3:60: metadata.labels[team]: Invalid value: 7: must be a string; quote it: "7" [SCHEMA-02]"""
    )]
    [InlineData(
        "namespace: streaming}",
        "namespace: streaming, labels: {team: Team Checkout}}",
        """topics.yaml:3:60: metadata.labels[team]: Invalid value: "Team Checkout": must be a label value: up to 63 letters, digits, '-', '_' and '.', with a letter or digit at both ends [SCHEMA-06]"""
    )]
    [InlineData(
        "namespace: streaming}",
        "namespace: streaming, labels: {our team: checkout}}",
        """topics.yaml:3:60: metadata.labels[our team]: Invalid value: "our team": must be a label key such as app or example.com/app [SCHEMA-06]"""
    )]
    [InlineData(
        "namespace: streaming}",
        "namespace: streaming, annotations: {our team: checkout}}",
        """topics.yaml:3:65: metadata.annotations[our team]: Invalid value: "our team": must be a name such as owner or example.com/owner [SCHEMA-06]"""
    )]
    [InlineData(
        "  clusterRef: {name: orders}\n",
        "",
        "topics.yaml:4:1: spec.clusterRef: Required value: set it to an object [SCHEMA-03]"
    )]
    [InlineData(
        "partitions: 12",
        "partitions: 0",
        "topics.yaml:6:3: spec.partitions: Invalid value: 0: must be at least 1 [SCHEMA-05]"
    )]
    [InlineData(
        "partitions: 12",
        "partitions: 12\n  partitions: 13",
        """topics.yaml:7:3: the key "partitions" is already defined on line 6 [YAML-06]"""
    )]
    [InlineData("partitions: 12", "~: 12", """topics.yaml:6:3: a key must be a string; quote it [YAML-07]""")]
    [InlineData(
        "partitions: 12",
        "? [partitions]\n  : 12",
        "topics.yaml:6:5: a key must be a string; quote it [YAML-07]"
    )]
    [InlineData(
        "partitions: 12",
        "partitions: !env PARTITIONS",
        "topics.yaml:6:15: unsupported tag; remove the tag, or quote a value that starts with ! [YAML-09]"
    )]
    [InlineData(
        "partitions: 12",
        "partitions: .inf",
        "topics.yaml:6:15: JSON has no infinity or NaN; quote the value [YAML-12]"
    )]
    [InlineData(
        "partitions: 12",
        "partitions: *count",
        "topics.yaml:6:15: this alias has no anchor before it; add one, or quote a value that starts with * [YAML-13]"
    )]
    [InlineData(
        "partitions: 12",
        "partitions: &self [*self]",
        "topics.yaml:6:22: this alias has no anchor before it; add one, or quote a value that starts with * [YAML-13]"
    )]
    [InlineData(
        "partitions: 12",
        "partitions: [12",
        "topics.yaml:6:15: invalid YAML: this bracket or brace is not closed [YAML-01]"
    )]
    [InlineData(
        "partitions: 12",
        "partitions: \"12",
        "topics.yaml:6:15: invalid YAML: while scanning a multi-line double-quoted scalar, found wrong "
            + "indentation [YAML-01]"
    )]
    [InlineData(
        "partitions: 12",
        "partitions: 1\u00012",
        "topics.yaml:6:16: the character U+0001 is not allowed in YAML; "
            + "remove it, or write it as an escape in double quotes [YAML-14]"
    )]
    [InlineData(
        "partitions: 12",
        "partitions: 12\u00a0\u0085",
        "topics.yaml:6:18: the character U+0085 is not allowed in YAML; "
            + "remove it, or write it as an escape in double quotes [YAML-14]"
    )]
    [InlineData(
        "  partitions: 12",
        "\tpartitions: 12",
        "topics.yaml:6:1: YAML does not allow tabs for indentation; use spaces [YAML-02]"
    )]
    [InlineData(
        "  partitions: 12",
        "  \tpartitions: 12",
        "topics.yaml:6:3: YAML does not allow tabs for indentation; use spaces [YAML-02]"
    )]
    [InlineData(
        "  clusterRef: {name: orders}",
        "  clusterRef:\n  \t name: orders",
        "topics.yaml:6:3: YAML does not allow tabs for indentation; use spaces [YAML-02]"
    )]
    [InlineData(
        "apiVersion",
        "%YAML 1.2\n---\napiVersion",
        "topics.yaml:1:1: YAML directives (lines with %) are not supported; remove this line [YAML-15]"
    )]
    public void Mistake_in_a_topic_is_reported_at_its_position(string original, string replacement, string expected) =>
        Assert.Equal([expected], Errors(Topic.Replace(original, replacement)));

    [Fact]
    public void Labels_and_annotations_that_the_API_server_accepts_are_valid() =>
        Assert.Empty(
            Errors(
                Topic.Replace(
                    "namespace: streaming}",
                    "namespace: streaming, labels: {example.com/Team_1: '', app: a.B-c}, annotations: "
                        + "{Example.com/Team: Checkout and Co}}"
                )
            )
        );

    [Fact]
    public void Json_indented_with_tabs_is_accepted() =>
        Assert.Empty(
            Errors(
                "{\n\t\"apiVersion\": \"gitopskafka.io/v1alpha1\",\n\t\"kind\": \"KafkaTopic\",\n"
                    + "\t\"metadata\": {\"name\": \"orders\", \"namespace\": \"streaming\"},\n\t\"spec\": {\n"
                    + "\t\t\"clusterRef\": {\"name\": \"orders\"}, \"partitions\": 1, \"replicationFactor\": 1\n"
                    + "\t}\n}\n"
            )
        );

    [Fact]
    public void Resource_with_an_oversized_list_is_rejected_before_rule_validation()
    {
        var listeners = string.Join(
            ", ",
            Enumerable.Range(0, 17).Select(number => $"{{name: a{number}, port: {9200 + number}}}")
        );

        var file = Read(
            $"apiVersion: gitopskafka.io/v1alpha1\nkind: KafkaCluster\nmetadata: {{name: orders, namespace: "
                + $"streaming}}\nspec: {{version: 4.2.1, brokers: {{replicas: 3}}, listeners: [{listeners}]}}\n"
        );

        Assert.EndsWith(
            "spec.listeners: Too many: 17: must have at most 16 entries [SCHEMA-07]",
            Assert.Single(file.Errors).ToString(),
            StringComparison.Ordinal
        );
        Assert.Null(file.Documents[0].Value);
    }

    [Fact]
    public void Errors_beyond_the_limit_are_counted_but_not_listed()
    {
        var file = Read(
            Topic + string.Concat(Enumerable.Range(0, 30).Select(i => $"  unknown{i}: 1\n")),
            new ManifestLimits { MaxErrors = 10 }
        );

        Assert.Equal(10, file.Errors.Length);
        Assert.Equal(20, file.OmittedErrors);
    }

    [Fact]
    public void Byte_order_mark_and_Windows_line_endings_are_accepted()
    {
        var file = ManifestParser.Parse(
            "topics.yaml",
            new byte[] { 0xEF, 0xBB, 0xBF }
                .Concat(Encoding.UTF8.GetBytes(Topic.Replace("\n", "\r\n").Replace("12", "x")))
                .ToArray(),
            ManifestLimits.Default
        );

        Assert.Equal(
            ["topics.yaml:6:3: spec.partitions: Invalid value: \"x\": must be an integer from 1 to 10000 [SCHEMA-02]"],
            file.Errors.Select(error => error.ToString())
        );
    }

    private static ManifestFile Read(string content, ManifestLimits? limits = null) =>
        ManifestParser.Parse("topics.yaml", Encoding.UTF8.GetBytes(content), limits ?? ManifestLimits.Default);

    private static IEnumerable<string> Errors(string content) => Read(content).Errors.Select(error => error.ToString());
}
